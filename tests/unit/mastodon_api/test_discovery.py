"""Trends, suggestions, and what apps learn about other accounts."""

import json

import pytest

from accounts.models import User
from accounts.services import preferences
from tests.support.factories import FollowFactory, UserFactory
from tests.support.features.jobs import export
from tests.support.fixture_types import Drain, SignIn
from tests.support.visitors.third_party import AppClient, app_of
from tweets import trending_tweets


@pytest.fixture
def trending(alices: AppClient, bobs: AppClient) -> list[str]:
    """The ids of three statuses that bob likes, the first of the trends first."""
    ids = [alices.post("statuses", status=text)["id"] for text in ("One", "Two", "Three")]
    for id in ids:
        bobs.post(f"statuses/{id}/favourite")
    trending_tweets.invalidate()
    return ids[::-1]


def test_trending_statuses_are_paged_by_offset(trending: list[str], guest: AppClient) -> None:
    first = guest.ask("GET", "trends/statuses", limit=2)
    second = guest.ask("GET", first["Link"][1:].partition(">")[0])

    assert [status["id"] for status in first.json() + second.json()] == trending
    assert "Link" not in second
    assert guest.get("trends/statuses", offset=10**20) == []


@pytest.mark.usefixtures("trending")
@pytest.mark.parametrize(("scope", "is_shown"), [("read:statuses", True), ("push", False)])
def test_only_a_token_for_statuses_gets_the_marks_on_trends(
    bob: User, scope: str, is_shown: bool
) -> None:
    assert bool(app_of(bob, scope).get("trends/statuses")[0].get("favourited")) is is_shown


@pytest.mark.parametrize(("scope", "following"), [("read:follows", True), ("read:statuses", None)])
def test_only_a_token_for_follows_learns_that_a_hashtag_is_followed(
    alice: User, scope: str, following: bool | None
) -> None:
    assert app_of(alice, "write:follows").post("tags/snow/follow")["following"] is True

    assert app_of(alice, scope).get("tags/snow").get("following") is following


def test_the_newest_dismissed_suggestions_stay_away(
    alice: User, bob: User, carol: User, alices: AppClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(preferences, "MAX_DISMISSED", 2)
    FollowFactory.create(follower=alice, following=bob)
    FollowFactory.create(follower=bob, following=carol)

    def dismiss(user: User) -> list[str]:
        assert alices.delete(f"suggestions/{user.id}") == {}
        return [account["acct"] for account in alices.get("suggestions")]

    assert dismiss(carol) == dismiss(bob) == dismiss(bob) == []
    assert dismiss(UserFactory.create()) == ["carol"]


@pytest.mark.django_db(transaction=True)
def test_the_export_has_the_dismissed_suggestions(
    alice: User, bob: User, alices: AppClient, sign_in: SignIn
) -> None:
    alices.delete(f"suggestions/{bob.id}")

    exported = json.loads(export(sign_in(alice)).read("app_settings.jsonl"))

    assert exported["dismissed_suggestions"] == [str(bob.id)]


def test_a_muted_account_has_the_end_of_its_mute(bob: User, carol: User, alices: AppClient) -> None:
    end = alices.post(f"accounts/{bob.id}/mute", duration=3600)["muting_expires_at"]
    alices.post(f"accounts/{carol.id}/mute")

    assert end is not None
    assert [account["mute_expires_at"] for account in alices.get("mutes")] == [None, end]


def test_an_account_has_the_day_of_its_last_status(
    alice: User, alices: AppClient, guest: AppClient, drain: Drain
) -> None:
    status = alices.post("statuses", status="Hello")
    drain()

    assert guest.get(f"accounts/{alice.id}")["last_status_at"] == status["created_at"][:10]


@pytest.mark.parametrize("action", ["unpin", "unendorse"])
def test_an_account_that_is_not_featured_can_be_unpinned(
    bob: User, alices: AppClient, action: str
) -> None:
    followed = alices.post(f"accounts/{bob.id}/follow")

    assert alices.post(f"accounts/{bob.id}/{action}") == followed
