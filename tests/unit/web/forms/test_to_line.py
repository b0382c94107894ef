"""Direct messages in the composer, on drafts and on the edit page, without scripts."""

import re
from datetime import UTC, datetime
from typing import Any

import pytest
from django.test import Client

from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.features import drafts
from tests.support.features.timelines import Person
from tests.support.visitors.html_forms import submit
from tests.unit.web.conftest import Visit
from tweets.models import Draft, Tweet
from tweets.services.scheduling import post_due_drafts

MESSAGE = "mentioned"
TIME = {"time": f"{datetime.now(UTC).year + 1}-07-01T09:00", "zone": "UTC"}
pytestmark = pytest.mark.usefixtures("bob", "carol")


@pytest.fixture
def browser(alice: User, visit: Visit) -> Client:
    return visit(alice)


def names_on(page: Any) -> list[str]:
    return re.findall(r'name="to" value="\d+:([^"]*)" checked', page.text)


def text_on(page: Any) -> str:
    return str(re.findall(r'data-opening="[^"]*">(.*?)</textarea>', page.text, re.S)[0])


def audience_on(page: Any) -> str:
    return str(re.findall(r'name="visibility".*?selected>([^<]+)', page.text, re.S)[0])


def only(*users: User) -> list[str]:
    """The value of the To line after the others are removed."""
    return [f"{user.id}:{user.username}" for user in users]


def sent_by(user: User) -> list[tuple[str, list[str]]]:
    """The texts, and the names of their stored recipients."""
    names = dict(User.objects.values_list("id", "username"))
    tweets = Tweet.objects.filter(user_id=user.id).order_by("id")
    return [(one.content, sorted(names[id] for id in one.addressed_ids or ())) for one in tweets]


def write_to(author: User, *to: User) -> int:
    return Person(author).post("psst", recipient_ids=[str(user.id) for user in to])


@pytest.mark.core
def test_leading_names_become_the_to_line_before_anything_is_sent(
    alice: User, browser: Client
) -> None:
    page = submit(browser.get("/compose"), content="@Bob, @carol: tea?", visibility=MESSAGE)

    assert (names_on(page), text_on(page), sent_by(alice)) == (["bob", "carol"], "tea?", [])
    chat, _ = submit(page), submit(page)
    assert chat.request["PATH_INFO"].startswith("/messages/")
    assert sent_by(alice) == [("tea?", ["bob", "carol"])]


def test_a_name_in_the_text_adds_no_reader(alice: User, browser: Client) -> None:
    text = "@carol " + "雪" * 1993

    submit(browser.get("/compose"), content=text, visibility=MESSAGE, to_names="bob")

    assert sent_by(alice) == [(text, ["bob"])]


@pytest.mark.parametrize(
    ("content", "names", "problem"),
    [
        ("@nosuchname hi", "", "Nobody you can write to has the name @nosuchname"),
        ("@bob.b hi", "", "has the name @bob.b"),
        ("@bob.bé hi", "", "has the name @bob.bé"),
        ("hi", "carol @bob-b", "has the name @bob-b"),
        ("hi @bob", "", "Add a name to the To line"),
        ("@alice hi", "", "must be for somebody else"),
        ("hi", " ".join(f"n{number}" for number in range(51)), "at most 50 recipients"),
        ("x" * 2001, "bob", "at most 2000 characters"),
    ],
    ids=["unknown", "blocking", "accent", "added", "nobody", "oneself", "many", "long"],
)
def test_a_refused_message_keeps_its_text(
    alice: User, browser: Client, content: str, names: str, problem: str
) -> None:
    Person(UserFactory.create(username="bob.b")).block(Person(alice))

    page = submit(browser.get("/compose"), content=content, visibility=MESSAGE, to_names=names)

    assert problem in page.text
    assert f'name="to_names" value="{names}"' in page.text
    assert (names_on(page), text_on(page), sent_by(alice)) == ([], content, [])


def test_a_reply_starts_with_everybody_in_the_parent(
    alice: User, bob: User, carol: User, browser: Client
) -> None:
    submit(browser.get(f"/@bob/{write_to(bob, alice, carol)}"), content="one")
    own = Tweet.objects.get(content="one")

    submit(browser.get(f"/compose?reply={own.id}"), content="two")

    assert sent_by(alice) == [("one", ["bob", "carol"]), ("two", ["bob", "carol"])]
    assert Tweet.objects.get(content="two").parent_id == own.id


@pytest.mark.parametrize("action", ["", "add"])
def test_a_reply_goes_on_without_a_blocking_author_and_without_the_parent(
    alice: User, bob: User, carol: User, browser: Client, action: str
) -> None:
    page = browser.get(f"/compose?reply={write_to(bob, alice, carol)}")
    Person(bob).block(Person(alice))

    page = submit(page, content="hi")
    assert "@bob cannot get this message" in page.text
    assert (names_on(page), text_on(page), sent_by(alice)) == (["bob", "carol"], "hi", [])

    page = submit(page, to=only(carol), do=action)
    if action:
        submit(page)
    assert sent_by(alice) == [("hi", ["carol"])]
    assert Tweet.objects.get(content="hi").parent_id is None


@pytest.mark.parametrize("first", ["", MESSAGE])
def test_all_parts_of_a_thread_go_to_its_to_line(alice: User, browser: Client, first: str) -> None:
    page = browser.get("/compose")
    page = submit(page, do="add", content="between us", visibility=first, to_names="bob")

    submit(page, content="@carol is fired", visibility=MESSAGE, to_names="" if first else "bob")

    assert sent_by(alice) == [("between us", ["bob"]), ("@carol is fired", ["bob"])]


def test_a_draft_of_a_message_can_become_a_tweet(alice: User, browser: Client) -> None:
    page = submit(
        browser.get("/compose"), do="add", content="a", visibility=MESSAGE, to_names="bob"
    )

    submit(page, visibility="")

    assert (sent_by(alice), Tweet.objects.get().visibility) == ([("a", [])], "public")


def test_a_refused_draft_names_the_person(alice: User, bob: User, browser: Client) -> None:
    form = {"content": "a", "visibility": MESSAGE, "to_names": "carol bob"}
    page = submit(browser.get("/compose"), do="add", **form)
    Person(bob).block(Person(alice))

    page = submit(page, content="b")

    assert "Saved, but not posted: @bob cannot get this message" in page.text
    assert (sent_by(alice), len(Draft.objects.get().parts)) == ([], 2)


def test_a_scheduled_message_that_fails_names_the_person(bob: User, browser: Client) -> None:
    form = {"content": "a", "visibility": MESSAGE, "to_names": "carol bob"}
    page = submit(browser.get("/compose"), do="schedule", **form)
    listed = browser.post(page.request["PATH_INFO"], TIME, follow=True).text
    assert "Direct message to @carol, @bob" in listed

    Person(bob).client.patch("/users/me", {"messages_from": "following"})
    drafts.make_due()
    post_due_drafts()

    assert "at its time: @bob cannot get this message" in browser.get("/drafts").text
    assert "@bob cannot get this" in browser.post(page.request["PATH_INFO"], TIME).text


def test_a_draft_without_recipients_gets_those_of_all_its_parts(
    alice: User, browser: Client
) -> None:
    parts = ("(@carol,@bob) a", "b", "@bob c")
    id = drafts.save(Person(alice).client, *parts, visibility=MESSAGE)["id"]

    assert browser.post(f"/drafts/{id}/schedule", TIME)["Location"] == f"/drafts/{id}"
    page = browser.post(f"/drafts/{id}/publish", follow=True)

    assert (names_on(page), sent_by(alice)) == (["bob"], [])
    assert "The parts of this draft name different people" in page.text
    submit(page)
    assert sent_by(alice) == [(part, ["bob"]) for part in parts]


@pytest.mark.parametrize(
    ("visibility", "name"),
    [
        ("unlisted", "Everyone, but not in searches"),
        ("followers", "Followers"),
        (MESSAGE, "Direct message"),
    ],
)
def test_a_draft_keeps_the_audience_of_a_deleted_parent(
    alice: User, bob: User, browser: Client, visibility: str, name: str
) -> None:
    parent = Person(bob).post("@alice hi", visibility=visibility)
    id = drafts.save(Person(alice).client, "@bob yes", reply_to=str(parent))["id"]
    Person(bob).client.delete(f"/tweet/{parent}")

    page = browser.get(f"/drafts/{id}")
    submit(page)

    assert audience_on(page) == name
    assert Tweet.objects.get().visibility == visibility


def test_an_older_draft_whose_parent_is_gone_asks_for_its_audience(
    alice: User, browser: Client
) -> None:
    id = drafts.save(Person(alice).client, "secret")["id"]
    Draft.objects.update(reply_to=7, widest="")

    page = submit(browser.get(f"/drafts/{id}"))

    assert "The audience must be chosen" in page.text
    assert (audience_on(page), sent_by(alice)) == ("Choose who can see it", [])
    submit(page, visibility="public")
    assert Tweet.objects.get().visibility == "public"


def test_a_scheduled_reply_without_a_choice_narrows_after_a_lock(
    bob: User, browser: Client
) -> None:
    parent = Person(bob).post("hi", visibility="unlisted")
    page = submit(browser.get(f"/compose?reply={parent}"), do="schedule", content="later")
    browser.post(page.request["PATH_INFO"], TIME)
    submit(browser.get(f"/drafts/{Draft.objects.get().id}"))
    browser.post("/settings/privacy", {"locked": "on"})

    drafts.make_due()
    post_due_drafts()

    assert Tweet.objects.get(content="later").visibility == "followers"


def test_an_edit_keeps_the_recipients_and_returns_to_the_chat(alice: User, browser: Client) -> None:
    id = Person(alice).post("@bob at 5", visibility=MESSAGE)
    page = browser.get(f"/@alice/{id}/edit")

    chat = submit(page, content="@carol at 6")

    assert "Edit message" in page.text
    assert ">at 5</textarea>" in page.text
    assert chat.request["PATH_INFO"].startswith("/messages/")
    assert sent_by(alice) == [("@carol at 6", ["bob"])]


def test_a_link_chooses_no_recipient_and_has_an_autosave_of_its_own(
    bob: User, browser: Client
) -> None:
    page = browser.get("/compose", {"visibility": MESSAGE, "to": f"{bob.id}:carol"})

    assert names_on(page) == []
    assert 'data-autosave="new"' in browser.get("/home").text
    assert 'data-autosave="new"' not in page.text
