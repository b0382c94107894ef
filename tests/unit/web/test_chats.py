"""Messages on pages without scripts."""

from collections.abc import Callable

import pytest

from accounts.models import User
from tests.support.timelines import Person
from tests.unit.web.conftest import Visit
from tweets.models import Tweet

MARKED = 'id="unread-messages">'
QUESTION = "@carol will be able to read this, too"


def test_a_message_is_sent_found_read_and_answered(
    alice: User, bob: User, visit: Visit, drain: Callable[[], None]
) -> None:
    writer, reader = visit(alice), visit(bob)
    assert "No messages yet" in reader.get("/messages").text
    for page in ("/@bob", "/messages/new?q=@bo"):
        assert 'href="/messages/@bob"' in writer.get(page).text

    for _ in range(2):
        chat = writer.post("/messages/@bob", {"content": "<i>Hi #tea", "key": "k"})["Location"]
    drain()

    assert f'class="chat-row unread" href="{chat}"' in reader.get("/messages").text
    assert MARKED in reader.get("/home").text
    page = reader.get("/messages/@alice", follow=True).text
    assert '"auto">&lt;i&gt;Hi <a href="/tags/tea" dir="auto">#tea</a>' in page
    assert "not end-to-end encrypted" in page
    assert MARKED not in page + reader.get("/home").text
    assert reader.get("/notifications/unread").json() == {"unread": 0}
    assert f'href="{chat}"' in reader.get("/notifications").text

    assert "x" * 280 in reader.post(chat, {"content": "x" * 280}).text  # refused, and kept
    assert reader.post(chat, {"content": "Hello"})["Location"] == chat
    assert list(Tweet.objects.order_by("id").values_list("content", "visibility")) == [
        ("@bob <i>Hi #tea", "mentioned"),
        ("@alice Hello", "mentioned"),
    ]


@pytest.mark.usefixtures("bob", "carol")
def test_every_form_asks_before_a_name_adds_a_reader(alice: User, visit: Visit) -> None:
    client, id = visit(alice), Person(alice).post("@bob hello", visibility="mentioned")
    text = {"content": "@bob a gift for @Carol.Sure, @nobody", "visibility": "mentioned"}

    for page, form in [
        ("/messages/@bob", text),
        ("/compose", text),
        ("/compose", text | {"reply": str(id), "content": "@bob @carol has her birthday"}),
        (f"/@alice/{id}/edit", text),
    ]:
        before = set(Tweet.objects.values_list("id", "content"))
        asked = client.post(page, form | {"readers": QUESTION.replace("carol", "dave")})
        assert f'name="readers" value="{QUESTION}"' in asked.text, page
        assert set(Tweet.objects.values_list("id", "content")) == before
        assert client.post(page, form | {"readers": QUESTION}).status_code == 302

    assert client.post("/compose", text | {"content": "Hi @bob, @carol!"}).status_code == 302


def test_messages_stay_out_of_home_lists_and_profiles(
    alice: User, bob: User, visit: Visit, drain: Callable[[], None]
) -> None:
    writer, reader = Person(alice), Person(bob)
    reader.follow(writer)
    sent = writer.post("@bob a secret", visibility="mentioned")
    answer = {"content": "a secret", "visibility": "mentioned"}
    assert writer.client.post(f"/tweet/{reader.post()}/reply", answer).status_code == 200
    assert reader.client.post(f"/tweet/{sent}/like").status_code == 200
    drain()

    for user, person in ((alice, writer), (bob, reader)):
        tabs = ("/@alice", "/@alice/replies", "/likes")
        for path in ("/home", f"/l/{person.make_list(alice)}", *tabs):
            page = visit(user).get(path)
            assert page.status_code == 200, path
            assert "a secret" not in page.text, path
        assert "a secret" in visit(user).get("/messages").text
        for path in ("/feed", "/users/alice/tweets"):
            assert str(sent) in person.client.get(path).text
    assert " data-message" in visit(alice).get(f"/@alice/{sent}").text


def test_a_tweet_for_its_author_alone_stays_at_home_and_on_the_profile(
    alice: User, visit: Visit, drain: Callable[[], None]
) -> None:
    Person(alice).post("@alice buy milk", visibility="mentioned")
    drain()

    for path in ("/home", "/@alice"):
        assert "buy milk" in visit(alice).get(path).text


def test_a_block_ends_writing_both_ways(alice: User, bob: User, visit: Visit) -> None:
    Person(alice).block(Person(bob))

    assert visit(alice).post("/messages/@bob", {"content": "Hi"}).status_code == 422
    assert visit(bob).post("/messages/@alice", {"content": "Hi"}).status_code == 404
