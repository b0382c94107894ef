"""A hashtag's `history` counts its posts and their authors on each of the last seven days."""

from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone
from pytest_django import DjangoAssertNumQueries, Settings

from accounts import services as accounts
from accounts.models import User
from common.ids import created_at, first_id_at
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.support.visitors.third_party import AppClient
from tweets import tag_history, trends
from tweets.models import Tweet, TweetTag

DAY = 24 * 3600


def post_days_ago(user: User, days: int) -> None:
    id = first_id_at(timezone.now() - timedelta(days=days))
    Tweet.objects.create(id=id, user_id=user.id, content="#snow", created_at=created_at(id))
    TweetTag.objects.create(tag="snow", tweet_id=id)


def count_today(tag: dict[str, Any]) -> tuple[str, str]:
    return tag["history"][0]["uses"], tag["history"][0]["accounts"]


def test_the_history_has_seven_days_newest_first(alice: User, guest: AppClient) -> None:
    for days in (1, 6, 7):
        post_days_ago(alice, days)
    today = int(timezone.now().timestamp()) // DAY * DAY

    assert guest.get("tags/Snow")["history"] == [
        {"day": str(today - days * DAY), "uses": str(number), "accounts": str(number)}
        for days, number in enumerate([0, 1, 0, 0, 0, 0, 1])
    ]


@pytest.mark.parametrize("name", ["snow", "Größe", "\ufb03" * 90], ids=["plain", "folded", "long"])
def test_an_unused_hashtag_has_seven_empty_days(guest: AppClient, name: str) -> None:
    assert [day["uses"] for day in guest.get(f"tags/{name}")["history"]] == ["0"] * 7


def test_every_list_of_hashtags_has_the_history(
    alices: AppClient, bobs: AppClient, carols: AppClient
) -> None:
    for app in (alices, alices, bobs, carols):
        app.post("statuses", status="#Snow")
    trends.invalidate()

    tags = [
        alices.post("tags/snow/follow"),
        *alices.get("followed_tags"),
        *alices.get("trends/tags"),
        *alices.get("featured_tags/suggestions"),
        *alices.get("/api/v2/search", q="#sno")["hashtags"],
    ]

    assert list(map(count_today, tags)) == [("4", "3")] * 5


@pytest.mark.parametrize("visibility", ["unlisted", "private", "direct"])
def test_only_public_posts_count(alices: AppClient, visibility: str) -> None:
    alices.post("statuses", status="#snow", visibility=visibility)

    assert count_today(alices.get("tags/snow")) == ("0", "0")


def test_deleted_posts_and_hidden_authors_do_not_count(
    bob: User, carol: User, alices: AppClient, bobs: AppClient, carols: AppClient
) -> None:
    ids = [app.post("statuses", status="#snow")["id"] for app in (alices, bobs, carols)]
    alices.delete(f"statuses/{ids[0]}")
    accounts.suspend(user_id=bob.id)
    User.objects.filter(id=carol.id).update(limited=True)

    assert count_today(alices.get("tags/snow")) == ("0", "0")


@pytest.mark.parametrize(("is_members_only", "number"), [(False, "0"), (True, "1")])
def test_remote_posts_count_only_on_a_members_only_site(
    alices: AppClient, settings: Settings, is_members_only: bool, number: str
) -> None:
    tweet = make_remote_tweet(make_remote_user())
    TweetTag.objects.create(tag="snow", tweet_id=tweet.id, is_remote=True)
    settings.MEMBERS_ONLY = is_members_only

    assert count_today(alices.get("tags/snow")) == (number, number)


def test_only_the_newest_posts_of_each_hashtag_count(
    alices: AppClient, bobs: AppClient, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(tag_history, "MAX_USES", 2)
    for app in (bobs, alices, alices):
        app.post("statuses", status="#snow #snowboard")

    tags = alices.get("/api/v2/search", q="#snow")["hashtags"]

    assert list(map(count_today, tags)) == [("2", "1"), ("2", "1")]


def test_many_hashtags_cost_few_queries_and_then_none(
    alices: AppClient, django_assert_max_num_queries: DjangoAssertNumQueries
) -> None:
    alices.post("statuses", status="#tag1 #tag2")
    tags = [f"tag{number}" for number in range(100)]

    with django_assert_max_num_queries(3):
        histories = tag_history.read(tags)
    with django_assert_max_num_queries(0):
        assert tag_history.read(tags) == histories
