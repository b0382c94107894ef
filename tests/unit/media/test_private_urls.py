"""The URL of a private file expires, and its permanent name is refused."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone
from pytest_django import Settings
from rest_framework.test import APIClient

from accounts import members_only_mark
from accounts.models import User
from common import file_urls
from hydration import audit
from media import handlers, selectors
from media.services import claims
from messaging.models import OutboxEvent
from messaging.worker import Delivery
from tests.support.features.uploads import loads, make_image, post_image
from tests.support.fixture_types import Drain
from tweets.models import Tweet

type PassDays = Callable[[int], None]


@pytest.fixture
def pass_days(monkeypatch: pytest.MonkeyPatch) -> PassDays:
    now = timezone.now()
    return lambda days: monkeypatch.setattr(timezone, "now", lambda: now + timedelta(days=days))


def read_urls(client: APIClient, tweet: Any) -> list[str]:
    [attachment] = client.get(f"/tweet/{tweet['id']}").json()["tweet"]["media"]
    return [attachment["url"], attachment["preview_url"]]


@pytest.mark.parametrize("is_confirmed", [True, False])
@pytest.mark.parametrize(
    ("visibility", "members_only", "is_private"),
    [
        ("public", False, False),
        ("unlisted", False, False),
        ("followers", False, True),
        ("mentioned", False, True),
        ("public", True, True),
    ],
)
def test_only_a_picture_for_everybody_has_a_lasting_url(
    author: APIClient,
    alice: User,
    settings: Settings,
    pass_days: PassDays,
    visibility: str,
    members_only: bool,
    is_private: bool,
    is_confirmed: bool,
) -> None:
    settings.MEMBERS_ONLY = members_only
    picture = make_image(alice.id)
    urls = read_urls(author, post_image(author, picture, visibility=visibility))
    if is_confirmed:
        claims.confirm_claims()

    assert loads(selectors.attachment_of(picture).url) is not is_private
    pass_days(2)
    assert [*map(loads, urls)] == [True, True]
    pass_days(3)
    assert [*map(loads, urls)] == [not is_private] * 2


def test_an_upload_that_is_not_posted_has_a_url_that_expires(
    author: APIClient, alice: User, pass_days: PassDays
) -> None:
    picture = make_image(alice.id)
    url = author.get(f"/media/{picture.id}").json()["media"]["url"]
    assert (loads(url), loads(selectors.attachment_of(picture).url)) == (True, False)
    pass_days(3)
    assert not loads(url)


def test_closing_a_site_ends_the_urls_that_strangers_have(
    author: APIClient, alice: User, settings: Settings, drain: Drain
) -> None:
    author.patch("/users/me", {"avatar_id": str(make_image(alice.id, purpose="avatar").id)})
    tweet = post_image(author, make_image(alice.id))
    drain()

    def read_feed() -> list[str]:
        [cached] = author.get("/feed").json()["tweets"]
        return [cached["author"]["avatar_url"], cached["media"][0]["url"]]

    public_urls = read_feed()
    settings.MEMBERS_ONLY = True
    members_only_mark.store_or_check()

    assert [*map(loads, public_urls)] == [False, False]
    assert all(map(loads, [*read_feed(), *read_urls(author, tweet)]))


def test_a_signed_url_cannot_be_extended_or_turned_into_another(
    author: APIClient, alice: User
) -> None:
    picture, other = make_image(alice.id), make_image(alice.id)
    url, _ = read_urls(author, post_image(author, picture, visibility="followers"))
    _, day, _ = url.split("-", 2)

    for forged_day in ("0", f"0{day}", str(int(day) + 1)):
        assert not loads(url.replace(f"-{day}-", f"-{forged_day}-"))
    assert not loads(url.replace(str(picture.id), str(other.id)))


def test_deleting_a_post_ends_the_urls_of_readers_and_of_other_servers(
    author: APIClient, alice: User, drain: Drain
) -> None:
    picture = make_image(alice.id)
    tweet = post_image(author, picture, visibility="followers")
    endless_url = file_urls.for_other_server(selectors.attachment_of(picture).url, is_public=False)
    urls = [endless_url, *read_urls(author, tweet)]
    assert all(map(loads, urls))
    author.delete(f"/tweet/{tweet['id']}")
    drain()
    assert not any(map(loads, urls))


def test_rows_and_events_store_no_signed_url(author: APIClient, alice: User, drain: Drain) -> None:
    url, _ = read_urls(author, post_image(author, make_image(alice.id), visibility="followers"))
    drain()
    assert url not in str([*Tweet.objects.values(), *OutboxEvent.objects.values()])


def test_the_audit_accepts_a_url_that_was_cached_before_midnight(
    author: APIClient, alice: User, drain: Drain, pass_days: PassDays
) -> None:
    tweet = post_image(author, make_image(alice.id), visibility="followers")
    drain()
    author.get("/feed")
    names = [name for batch in audit.iter_cached() for name in batch if tweet["id"] in name]
    pass_days(1)
    assert audit.find_stale(names) == []
    Tweet.objects.update(content="changed")
    assert len(audit.find_stale(names)) == 1


def test_a_waiting_request_to_rename_is_acknowledged() -> None:
    assert handlers.WORKER.process([Delivery(1, "1", "user.follows_removed", b"{}")]) == set()
