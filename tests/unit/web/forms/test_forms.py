"""The forms of the pages: each saves once, as it was meant, and nothing typed is lost."""

import re
from typing import Any

import pytest
from django.core.cache import caches
from django.test import Client
from django.utils import timezone
from pytest_django import Settings

from accounts.models import User
from tests.support.channels import outage_of
from tests.support.factories import PASSWORD, TweetFactory
from tests.unit.web.conftest import Visit
from tests.unit.web.test_access import ROUTES, fill
from tweets.models import Tweet
from web.models import Session


def read(answer: Any) -> str:
    text: str = answer.content.decode()
    return text


def read_sender(page: Any) -> str:
    """The visitor whom the page's forms name."""
    (sender,) = set(re.findall(r'name="visitor" value="(\d+)"', read(page)))
    return str(sender)


def test_a_refused_form_names_the_field_and_keeps_what_was_typed(alice: User) -> None:
    form = {"username": "alice", "email": "new@example.com", "password": PASSWORD}

    answer = Client().post("/signup", form)

    assert answer.status_code == 422
    assert 'id="username-error"' in read(answer)
    assert 'value="new@example.com"' in read(answer)
    assert PASSWORD not in read(answer)


@pytest.mark.core
def test_a_form_sent_twice_posts_one_tweet(alice: User, visit: Visit) -> None:
    client = visit(alice)
    form = {"content": "Once", "key": "chosen-by-the-page"}

    first, second = client.post("/compose", form), client.post("/compose", form)

    assert first["Location"] == second["Location"]
    assert Tweet.objects.count() == 1


def test_a_refused_tweet_is_shown_again(alice: User, visit: Visit) -> None:
    answer = visit(alice).post("/compose", {"content": "a" * 300})

    assert answer.status_code == 422
    assert "a" * 300 in read(answer)
    assert 'role="alert"' in read(answer)


def test_what_was_typed_outlives_the_session(alice: User, bob: User) -> None:
    """With its audience, for a text for few must not become one for all. No address has it."""
    quoted = TweetFactory.create(user_id=bob.id, content="Look")
    client = Client()
    form = {"content": "Half a thought & more", "visibility": "followers", "quote": quoted.id}
    log_in = client.post("/compose", form)["Location"]

    form = {"email": alice.email, "password": PASSWORD, "next": "/compose"}
    composer = read(client.post(log_in, form, follow=True))

    assert log_in == "/login?next=/compose"
    assert "Half a thought &amp; more</textarea>" in composer
    assert '<option value="followers" selected>' in composer
    assert f'name="quote" value="{quoted.id}"' in composer
    assert "Half a thought" not in read(client.get("/compose"))


@pytest.mark.parametrize("was_away", [False, True])
@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_what_was_typed_outlives_an_outage(
    alice: User, visit: Visit, settings: Settings, was_away: bool
) -> None:
    """The page sends it again, and the form has it later."""
    client, tweet = visit(alice), TweetFactory.create(user_id=alice.id, content="Old")
    address, form = f"/@alice/{tweet.id}/edit", {"content": "New &\r\nshiny", "content_warning": ""}
    if was_away:
        caches["process"].clear()
        Session.objects.update(expires_at=timezone.now())

    with outage_of("accounts" if was_away else "tweets", settings):
        refused = client.post(address, form)
        assert client.get(address).status_code == 503
    kept = read(client.get(address))

    assert refused.status_code == 503
    assert 'name="content" value="New &amp;\r\nshiny"' in read(refused)
    assert "New &amp;\r\nshiny</textarea>" in kept
    assert client.post(address, form).status_code == 302
    assert "New &amp;" in read(client.get(f"/@alice/{tweet.id}"))


def test_another_log_in_ends_the_forms_of_open_pages(alice: User, bob: User, visit: Visit) -> None:
    """Otherwise a tweet that was written as alice appears as bob's."""
    tweet = TweetFactory.create(user_id=alice.id)
    client = visit(alice)
    form = {"content": "By alice", "visitor": read_sender(client.get("/home"))}
    client.post("/logout")
    log_in = client.post("/compose", form)["Location"]
    client.post(log_in, {"email": bob.email, "password": PASSWORD})

    refused = client.post("/compose", form)
    like = client.post(f"/t/{tweet.id}/like", headers={"x-visitor": str(alice.id)})
    composer = client.get("/compose")

    assert (refused.status_code, like.status_code) == (403, 403)
    assert "By alice" not in read(composer)
    form["visitor"] = read_sender(composer)
    assert client.post("/compose", form).status_code == 302


@pytest.mark.parametrize("form", ["mute", "note"])
def test_a_form_says_why_it_is_refused(alice: User, visit: Visit, form: str) -> None:
    answer = visit(alice).post(f"/@alice/{form}")

    assert answer.status_code == 422
    assert 'class="note bad" role="alert"' in read(answer)


def test_a_lost_answer_posts_no_second_tweet(alice: User, visit: Visit) -> None:
    """The form is shown again with its key, and also if its parent is gone."""
    client, parent = visit(alice), TweetFactory.create(user_id=alice.id)
    parent_id = parent.id
    parent.delete()

    answer = client.post("/compose", {"content": "typed", "key": "one", "reply": str(parent_id)})

    assert answer.status_code == 422
    assert "typed" in read(answer)
    assert 'value="one"' in read(answer)


def test_another_text_with_the_same_key_is_another_tweet(alice: User, visit: Visit) -> None:
    """After "Back" the form has the key of the tweet before."""
    client = visit(alice)

    for content in ("First", "Second"):
        assert client.post("/compose", {"content": content, "key": "one"}).status_code == 302

    assert Tweet.objects.count() == 2


def test_line_breaks_of_a_form_are_those_of_scripts(alice: User, visit: Visit) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content="One\nTwo")
    client = visit(alice)

    client.post(f"/@alice/{tweet.id}/edit", {"content": "One\r\nTwo", "content_warning": ""})

    assert ">edited</a>" not in read(client.get(f"/@alice/{tweet.id}"))
    assert client.post("/settings/profile", {"bio": "a\r\n" * 80}).status_code == 302


def test_a_press_on_an_old_page_shows_the_present_state(
    alice: User, bob: User, visit: Visit
) -> None:
    """The follow was ended, or the request withdrawn, elsewhere."""
    client = visit(bob)

    for action in ("unfollow", "accept_request"):
        buttons = read(client.post(f"/@alice/{action}", headers={"hx-request": "true"}))
        assert "Follow</button>" in buttons


def test_a_fact_needs_a_name_but_no_value(alice: User, visit: Visit) -> None:
    browser = visit(alice)
    assert browser.post("/settings/profile", {"field_name": ["Pronouns"]}).status_code == 302

    answer = browser.post("/settings/profile", {"field_name": [""], "field_value": ["she"]})

    assert answer.status_code == 422
    assert "Give each fact a name." in read(answer)


def test_enter_in_a_field_sends_no_longer_text(alice: User, visit: Visit) -> None:
    """It presses the form's first button, so that one must do nothing beside a textarea."""
    client = visit(alice)
    routes = [route for route in ROUTES if route != "logout" and not route.endswith(".png")]
    pages = [read(client.get(fill(route, alice))) for route in routes]
    forms = {
        form
        for page in pages
        for form in re.findall(r"<form.*?</form>", page, re.DOTALL)
        if "<textarea" in form and re.search(r'<input (?!type="(hidden|checkbox)")', form)
    }

    assert len(forms) > 4
    for form in forms:
        assert "disabled" in re.findall(r"<button.*?>", form)[0], form
