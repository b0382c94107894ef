"""The tweets that most people like or repost."""

from collections.abc import Callable, Iterator
from datetime import timedelta
from typing import Any

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from common.ids import first_id_at
from tests.support.factories import TweetFactory, UserFactory
from tests.support.features.timelines import Person
from tweets import trending_tweets

pytestmark = pytest.mark.embedded


@pytest.fixture(autouse=True)
def _nothing_cached() -> Iterator[None]:
    trending_tweets.invalidate()
    yield
    trending_tweets.invalidate()


@pytest.fixture
def people(alice: User, bob: User, carol: User) -> list[Person]:
    return [Person(alice), Person(bob), Person(carol)]


def read(person: Person, **query: Any) -> list[int]:
    tweets = person.client.get("/trends/tweets", query).json()["tweets"]
    return [int(tweet["id"]) for tweet in tweets]


def test_each_person_counts_once_and_the_author_not_at_all(people: list[Person]) -> None:
    alice, bob, carol = people
    of_two, of_one, of_nobody = alice.post(), alice.post(), alice.post()
    bob.like(of_two)
    carol.repost(of_two)
    bob.like(of_one)
    bob.repost(of_one)
    alice.like(of_one)
    alice.like(of_nobody)

    assert read(carol) == [of_two, of_one]
    cursor = carol.client.get("/trends/tweets?limit=1").json()["next"]
    assert read(carol, cursor=cursor) == [of_one]


@pytest.mark.parametrize(
    "values",
    [
        {"visibility": "unlisted"},
        {"sensitive": True},
        {"content_warning": "Spoiler"},
        {"imported": True},
        {"parent_id": 1},
    ],
    ids=lambda values: next(iter(values)),
)
def test_some_tweets_do_not_trend(people: list[Person], values: dict[str, Any]) -> None:
    alice, bob, _ = people
    usual = alice.post()
    bob.like(usual)
    bob.like(TweetFactory.create(user_id=alice.id, **values).id)

    assert trending_tweets.calculate() == [usual]


def test_a_tweet_trends_for_two_days(people: list[Person]) -> None:
    alice, bob, _ = people
    young, old = (first_id_at(timezone.now() - timedelta(hours=age)) for age in (47, 49))
    for id in (young, old):
        bob.like(TweetFactory.create(id=id, user_id=alice.id).id)
        bob.repost(id)

    assert trending_tweets.calculate() == [young]


def limit(user_id: int) -> None:
    User.objects.filter(id=user_id).update(limited=True)


def suspend(user_id: int) -> None:
    accounts.suspend(user_id=user_id)


def lock(user_id: int) -> None:
    accounts.update_profile(user_id=user_id, locked=True)


def decline(user_id: int) -> None:
    accounts.update_preferences(user_id=user_id, discoverable=False)


@pytest.mark.parametrize("change", [limit, suspend, lock, decline])
def test_some_authors_do_not_trend(people: list[Person], change: Callable[[int], None]) -> None:
    alice, bob, carol = people
    carol.like(alice.post())
    carol.like(bobs := bob.post())

    change(alice.id)

    assert trending_tweets.calculate() == [bobs]


@pytest.mark.parametrize("change", [limit, suspend])
def test_restricted_people_make_no_trend(
    people: list[Person], change: Callable[[int], None]
) -> None:
    alice, bob, carol = people
    bob.like(liked := alice.post())
    carol.like(alice.post())

    change(carol.id)

    assert trending_tweets.calculate() == [liked]


def test_muted_words_and_deletions_apply_to_the_cached_list(people: list[Person]) -> None:
    alice, bob, carol = people
    ids = kept, _, deleted = [alice.post(text) for text in ("snow", "rain", "hail")]
    for id in ids:
        bob.like(id)
    assert read(bob) == ids[::-1]

    carol.mute_word("rain", action="hide")
    alice.delete(deleted)

    assert read(carol) == [kept]


def test_only_the_newest_likes_and_entries_are_read(
    people: list[Person], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(trending_tweets, "_MAX_ROWS", 1)
    alice, bob, _ = people
    early, liked, reposted = alice.post(), alice.post(), alice.post()
    Person(UserFactory.create()).like(early)
    bob.repost(early)
    bob.like(liked)
    bob.repost(reposted)

    assert trending_tweets.calculate() == [reposted, liked]
