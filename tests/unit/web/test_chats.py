"""Messages on pages without scripts."""

import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from accounts import services
from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.samples.form_files import stripes
from tests.unit.web.conftest import Visit
from tweets.models import Tweet
from tweets.rules.recipients import recipients_of

MARKED = 'id="unread-messages">'
SCRIPT = {"hx-request": "true"}


def write(client: Client, names: str, content: str = "Hello", **fields: object) -> str:
    """Sends a message, and returns the URL of its chat."""
    response = client.post(f"/messages/@{names}", {"content": content, **fields})
    assert response.status_code == 302, response.text
    return response["Location"]


def list_sent() -> list[tuple[str, set[int]]]:
    return [(row.content, set(recipients_of(row))) for row in Tweet.objects.order_by("id")]


def list_names(client: Client) -> list[str]:
    """The names of the rows in the list of chats."""
    names = re.findall(r'<span class="name">(.*?)</span>', client.get("/messages").text)
    return [re.sub("</?bdi>", "", name) for name in names]


def picture() -> SimpleUploadedFile:
    return SimpleUploadedFile("photo.png", stripes("red"))


@pytest.mark.core
def test_a_message_is_sent_found_read_and_answered(
    alice: User, bob: User, visit: Visit, drain: Drain
) -> None:
    writer, reader = visit(alice), visit(bob)
    assert "No messages yet" in reader.get("/messages").text
    for page in ("/@bob", "/messages/new?q=@bo"):
        assert 'href="/messages/@bob"' in writer.get(page).text

    for _ in range(2):
        chat = write(writer, "bob", "<i>Hi #tea", key="k")
    drain()

    assert f'class="chat-row unread" href="{chat}"' in reader.get("/messages").text
    assert MARKED in reader.get("/home").text
    page = reader.get("/messages/@alice", follow=True).text
    assert '"auto">&lt;i&gt;Hi <a href="/tags/tea" dir="auto">#tea</a>' in page
    assert "not end-to-end encrypted" in page
    assert MARKED not in page + reader.get("/home").text
    drain()
    assert Person(bob).client.get("/users/me/notifications/unread").json() == {"unread": 0}

    assert reader.post(chat, {"content": "x" * 2000})["Location"] == chat
    assert list_sent() == [("<i>Hi #tea", {bob.id}), ("x" * 2000, {alice.id})]


@pytest.mark.usefixtures("carol")
def test_a_name_in_the_text_adds_no_reader(alice: User, bob: User, visit: Visit) -> None:
    client = visit(alice)

    chat = write(client, "bob", "@carol has her birthday")

    assert list_sent() == [("@carol has her birthday", {bob.id})]
    assert '"auto">@carol has her birthday' in client.get(chat).text


@pytest.mark.usefixtures("carol")
def test_the_form_reaches_its_recipient_after_the_name_in_its_url_has_changed_hands(
    alice: User, bob: User, visit: Visit
) -> None:
    client = visit(alice)
    assert f'name="to" value="{bob.id}"' in client.get("/messages/@bob").text

    write(client, "carol", to=bob.id)

    assert list_sent() == [("Hello", {bob.id})]


def test_the_chat_hides_the_names_that_address_a_message(
    alice: User, bob: User, visit: Visit
) -> None:
    Person(alice).post("@bob at five", visibility="mentioned")

    assert '"auto">at five</div>' in visit(bob).get("/messages/@alice", follow=True).text


@pytest.mark.usefixtures("bob")
@pytest.mark.parametrize(
    ("content", "reason"),
    [("x" * 2001, "The message must"), (" ", "Write a message")],
    ids=["long", "empty"],
)
def test_a_refused_message_stays_in_the_form(
    alice: User, visit: Visit, content: str, reason: str
) -> None:
    response = visit(alice).post("/messages/@bob", {"content": content})

    assert response.status_code == 422
    assert reason in response.text
    assert f">{content}</textarea>" in response.text
    assert list_sent() == []


def test_the_outbox_sends_a_repeated_message_once(alice: User, bob: User, visit: Visit) -> None:
    client, form = visit(alice), {"to": bob.id, "content": "yes", "key": "1"}

    first, again, second = (
        client.post("/messages/send", form | {"key": key}, headers=SCRIPT).json()["id"]
        for key in ("1", "1", "2")
    )

    assert first == again != second
    for to in ("", "bob", str(alice.id), f"{bob.id},{bob.id}"):
        response = client.post("/messages/send", form | {"to": to}, headers=SCRIPT)
        assert response.status_code in (400, 422), to
    assert len(list_sent()) == 2


def test_an_ended_session_leaves_a_message_to_the_outbox_alone(bob: User) -> None:
    """The page after the log-in would offer the text a second time."""
    response = Client().post("/messages/send", {"to": bob.id, "content": "yes"}, headers=SCRIPT)

    assert response.status_code == 401
    assert "unsent" not in response.cookies


def test_a_picture_joins_the_text_and_waits_for_a_press_of_a_stranger(
    alice: User, bob: User, visit: Visit
) -> None:
    writer, reader = visit(alice), visit(bob)
    refused = writer.post("/messages/@bob", {"content": "x" * 2001, "file_1": picture()})
    [media_id] = re.findall(r'name="media_id" value="(\d+)"', refused.text)

    chat = write(writer, "bob", "look", media_id=media_id, media_alt="Stripes")

    assert list_sent() == [("look", {bob.id})]
    assert 'alt="Stripes"' in writer.get(chat).text
    page = reader.get(chat).text
    assert "/media/" not in page
    [link] = re.findall(r'class="withheld" href="(.*?)"', page)
    assert "/media/" in reader.get(link.replace("&amp;", "&")).text
    Person(bob).follow(Person(alice))
    assert 'alt="Stripes"' in reader.get(chat).text


def test_a_chat_is_muted_marked_as_unread_and_hidden(
    alice: User, bob: User, visit: Visit, drain: Drain
) -> None:
    writer, reader = visit(alice), visit(bob)
    chat = write(writer, "bob")

    assert reader.post(f"{chat}/mute")["Location"] == chat
    write(writer, "bob", "Are you there?")
    assert "chat-row unread" not in reader.get("/messages").text
    assert "Unmute chat" in reader.get(chat).text
    reader.post(f"{chat}/unmute")
    assert "chat-row unread" not in reader.get("/messages").text  # it was read while it was muted

    assert "chat-row unread" in reader.post(f"{chat}/unread", follow=True).text
    assert chat not in reader.post(f"{chat}/hide", follow=True).text
    write(writer, "bob", "Back again")
    drain()
    assert chat in reader.get("/messages").text
    assert reader.post(f"{chat}/burn").status_code == 404


def test_a_group_with_an_unreachable_member_offers_to_go_on_without_them(
    alice: User, bob: User, carol: User, visit: Visit
) -> None:
    client = visit(alice)
    group = write(client, "bob,carol")
    Person(carol).block(Person(alice))

    page = client.get(group).text
    assert f"{carol.username}</bdi> can't get your messages" in page
    assert 'formaction="/messages/@bob" name="carry"' in page
    assert client.post(group, {"content": "Lunch?"}).status_code == 422
    form = {"content": "Lunch?", "to": f"{bob.id},{carol.id}", "carry": bob.id}
    carried = client.post("/messages/@bob", form).text
    assert ">Lunch?</textarea>" in carried
    assert f'name="to" value="{bob.id}"' in carried
    assert len(list_sent()) == 1

    write(client, "bob", "Lunch?")
    pair, three = list_names(client)
    assert pair == bob.username
    assert set(three.split(", ")) == {bob.username, carol.username}


def test_the_list_counts_members_who_are_gone(
    alice: User, bob: User, carol: User, visit: Visit, drain: Drain
) -> None:
    client = visit(alice)
    write(client, "bob,carol")
    chat = write(client, "carol", "Still mine")

    services.suspend(user_id=carol.id)
    drain()

    assert list_names(client) == [
        "Unavailable account",
        f"{bob.username} and 1 unavailable account",
    ]
    assert '"auto">Still mine' in client.get(chat).text


@pytest.mark.parametrize("is_blocked", [True, False], ids=["blocked", "blocking"])
def test_after_a_block_a_chat_is_read_only_with_report_and_delete(
    alice: User, bob: User, visit: Visit, is_blocked: bool
) -> None:
    client = visit(alice)
    chat = write(client, "bob")
    write(visit(bob), "alice", "An insult")
    own, received = Tweet.objects.order_by("id").values_list("id", flat=True)
    blocker, blocked = (bob, alice) if is_blocked else (alice, bob)
    Person(blocker).block(Person(blocked))

    page = client.get(chat).text

    assert "You can't write in this chat" in page
    assert "Edit message" not in page
    report = f"/@bob/report?tweet={received}"
    assert f'href="{report}"' in page
    assert f'name="tweet_ids" value="{received}" checked' in client.get(report).text
    form = {"key": "k", "reason": "spam", "tweet": received, "tweet_ids": received}
    assert client.post("/@bob/report", form).status_code == 302
    assert f'href="/@alice/{own}/delete"' in page
    assert client.post(f"/@alice/{own}/delete").status_code == 302


def test_the_privacy_page_sets_who_may_start_a_chat(alice: User, bob: User, visit: Visit) -> None:
    reader, writer = visit(bob), visit(alice)

    reader.post("/settings/privacy", {"messages_from": "following"})

    assert 'value="following" checked' in reader.get("/settings/privacy").text
    assert "can't get your messages" in writer.get("/messages/@bob").text
    assert writer.post("/messages/@bob", {"content": "Hello"}).status_code == 422


def test_a_group_of_fifty_takes_as_many_queries_as_a_pair(alice: User, visit: Visit) -> None:
    client, names = visit(alice), [user.username for user in UserFactory.create_batch(51)]

    def count_queries(names: list[str]) -> int:
        for _ in names[:3]:
            chat = write(client, ",".join(names))
        client.get(chat)  # fills the caches
        with CaptureQueriesContext(connection) as queries:
            client.get(f"/messages/@{','.join(names)}", follow=True)
        return len(queries)

    assert count_queries(names[:1]) == count_queries(names[:50])
    assert client.get(f"/messages/@{','.join(names)}").status_code == 422


def test_messages_stay_out_of_home_lists_and_profiles(
    alice: User, bob: User, visit: Visit, drain: Drain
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
    alice: User, visit: Visit, drain: Drain
) -> None:
    Person(alice).post("@alice buy milk", visibility="mentioned")
    drain()

    for path in ("/home", "/@alice"):
        assert "buy milk" in visit(alice).get(path).text


def test_a_block_ends_writing_both_ways(alice: User, bob: User, visit: Visit) -> None:
    Person(alice).block(Person(bob))

    assert visit(alice).post("/messages/@bob", {"content": "Hi"}).status_code == 422
    assert visit(bob).post("/messages/@alice", {"content": "Hi"}).status_code == 404
