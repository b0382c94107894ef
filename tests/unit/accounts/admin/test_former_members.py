"""An administrator deletes an account that has left or is suspended."""

from collections.abc import Callable

import pytest
from django.contrib.admin.models import LogEntry as HistoryEntry
from django.test import Client

from accounts.models import User
from accounts.services import suspend
from accounts.services.leaving import mark_as_left
from moderation.models import LogEntry
from tests.support.features.moderation import make_moderator
from tweets.models import Tweet
from tweets.services import post_tweet

USERS = "/admin/accounts/user/"
FORM = {"username": "@Alice", "reason": "Asked by letter"}


@pytest.mark.parametrize("end_access", [mark_as_left, suspend])
def test_it_deletes_the_account_and_logs_the_reason(
    browser: Client, alice: User, end_access: Callable[..., object], drain: Callable[[], object]
) -> None:
    post_tweet(user_id=alice.id, content="Goodbye")
    end_access(user_id=alice.id)
    assert "Delete the account" in browser.get(f"{USERS}{alice.id}/change/").text

    page = browser.post(f"{USERS}{alice.id}/delete_account/", FORM, follow=True).text
    drain()

    assert "@alice is deleted" in page
    assert not User.objects.filter(id=alice.id).exists()
    assert not Tweet.objects.filter(content="Goodbye").exists()
    entry = LogEntry.objects.get(step="delete_account")
    assert (entry.moderator, entry.user_id) == ("founder", alice.id)
    assert "Asked by letter" in browser.get("/admin/moderation/logentry/").text


def test_it_deletes_the_history_that_names_the_account(
    browser: Client, alice: User, bob: User
) -> None:
    for user in (alice, bob):
        browser.post(f"{USERS}{user.id}/mark_as_left/", {"reason": "Moved away"})

    browser.post(f"{USERS}{alice.id}/delete_account/", FORM, follow=True)

    assert "alice" not in browser.get("/admin/").text
    assert [entry.object_repr for entry in HistoryEntry.objects.all()] == ["bob"]


@pytest.mark.parametrize(
    ("mistake", "problem"),
    [({"username": "bob"}, "is not the username"), ({"reason": ""}, "field is required")],
)
def test_it_needs_the_username_and_a_reason(
    browser: Client, alice: User, mistake: dict[str, str], problem: str
) -> None:
    mark_as_left(user_id=alice.id)

    assert problem in browser.post(f"{USERS}{alice.id}/delete_account/", FORM | mistake).text
    assert User.objects.filter(id=alice.id).exists()


def test_it_keeps_a_present_member(browser: Client, alice: User) -> None:
    assert "Delete the account" not in browser.get(f"{USERS}{alice.id}/change/").text
    assert "has not left" in browser.post(f"{USERS}{alice.id}/delete_account/", FORM).text
    assert User.objects.filter(id=alice.id).exists()


def test_a_moderator_cannot_delete(alice: User) -> None:
    mark_as_left(user_id=alice.id)
    browser = Client()
    browser.force_login(make_moderator("mona"))

    assert browser.post(f"{USERS}{alice.id}/delete_account/", FORM).status_code == 403
