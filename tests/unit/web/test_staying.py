"""Without scripts, too, small actions lead back, and notifications lead to their subjects."""

import pytest
from django.test import Client

from accounts import services
from accounts.models import User
from tests.support.factories import PASSWORD, TweetFactory
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit


@pytest.mark.parametrize(
    ("form", "origin", "target"),
    [
        ("/@alice/{}/edit", "/home?cursor=5", "/home?cursor=5#t{}"),
        ("/@alice/{}/edit", "/login", "/@alice/{}"),
        ("/@alice/{}/edit", "//other.example/", "/@alice/{}"),
        ("/t/{}/folder", "/explore", "/explore#t{}"),
        ("/@alice/{}/delete", "/explore", "/explore"),
        ("/@alice/{}/delete", "/@alice/{}", "/@alice"),
        *((f"/@bob/{action}", "/explore", "/explore") for action in ("mute", "block", "unfollow")),
    ],
)
def test_a_form_leads_back_to_its_origin(
    alice: User, bob: User, visit: Visit, form: str, origin: str, target: str
) -> None:
    client, id = visit(alice), TweetFactory.create(user_id=alice.id).id
    page = client.get(form.format(id), headers={"referer": f"http://testserver{origin.format(id)}"})
    main = page.text.partition("</main>")[0]
    next = main.partition('name="next" value="')[2].partition('"')[0]

    answer = client.post(form.format(id), {"content": "New", "next": next})

    assert answer["Location"] == target.format(id)


@pytest.mark.parametrize(("action", "done"), [("mute", "muted"), ("block", "blocked")])
def test_the_next_page_confirms_a_mute_or_a_block(
    alice: User, bob: User, visit: Visit, action: str, done: str
) -> None:
    page = visit(alice).post(f"/@bob/{action}", {"next": "/explore"}, follow=True)

    assert f"You {done} @bob." in page.text


def test_unfollowing_a_locked_account_asks_first(alice: User, bob: User, visit: Visit) -> None:
    services.follow(follower_id=bob.id, following_id=alice.id)
    visit(alice).post("/settings/privacy", {"locked": "on"})

    assert 'formmethod="get" hx-confirm="Unfollow @alice?' in visit(bob).get("/@alice").text


@pytest.mark.parametrize(
    ("name", "text"), [("alice", "Unfollow @alice"), ("gone", "follow @gone:")]
)
def test_a_sign_up_by_follow_ends_at_the_profile(alice: User, name: str, text: str) -> None:
    client, purpose = Client(), {"next": "/@alice", "follow": name}
    assert f"/signup?next=%2F%40alice&amp;follow={name}" in client.get("/login", purpose).text
    form = client.get("/signup", purpose).text
    assert f'name="follow" value="{name}"' in form
    assert 'autocapitalize="none"' in form

    account = {"username": "nina", "email": "nina@example.com", "password": PASSWORD}

    assert text in client.post("/signup", account | purpose, follow=True).text


def test_conversation_has_buttons_and_marks_only_itself_as_read(
    alice: User, bob: User, carol: User, visit: Visit, drain: Drain
) -> None:
    for follower in (bob, carol):
        services.follow(follower_id=follower.id, following_id=alice.id)
    drain()
    visit(bob).post("/compose", {"content": "Hello @alice"})
    drain()
    client = visit(alice)

    assert "Like, 0 so far" in client.get("/notifications?kinds=mention,reply,quote").text

    assert client.get("/notifications/unread").json() == {"unread": 2}
    everything = client.get("/notifications").text
    assert 'class="notified-tweet"' in everything
    assert 'href="/@alice/followers">followed you<' in everything
    assert client.get("/@alice/followers").text.count(">Follow back<") == 2


def test_messages_are_neither_among_the_notifications_nor_on_the_bell(
    alice: User, bob: User, visit: Visit, drain: Drain
) -> None:
    writer, reader = Person(bob), Person(alice)
    writer.like(reader.post("my own", recipient_ids=[str(bob.id)]))
    writer.post("a secret", recipient_ids=[str(alice.id)])
    drain()
    client = visit(alice)

    assert client.get("/notifications/unread").json() == {"unread": 1}
    assert '<span>1</span><span class="hidden"> unread' in client.get("/home").text
    page = client.get("/notifications").text
    assert "liked your message" in page
    assert "a secret" not in page
    assert client.get("/notifications/unread").json() == {"unread": 0}
