"""Alice's unlisted and followers-only tweets are found by her, and in readers' bookmarks."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from django.core.cache import cache
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from search.index import MISSING, SURPLUS, index
from search.indexing import audit, outdated
from search.indexing.rebuild import read_documents, rebuild
from tests.support.channels import outage_of
from tests.support.factories import TweetFactory
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import app_of
from tweets.models import Tweet

Search = Callable[..., dict[str, Any]]
VISIBILITIES = ("public", "unlisted", "followers")


@pytest.fixture
def search(drain: Drain, refresh: Callable[[], None]) -> Search:
    def search(person: Person, q: str, **options: Any) -> dict[str, Any]:
        drain()
        refresh()
        return dict(person.client.get("/search", {"q": q, **options}).json())

    return search


@pytest.fixture
def author(alice: User, empty_index: None) -> Person:
    return Person(alice)


@pytest.fixture
def follower(bob: User, author: Person) -> Person:
    person = Person(bob)
    person.follow(author)
    return person


@pytest.fixture
def ids(author: Person, follower: Person) -> list[int]:
    """One tweet of each visibility, and a direct message. Bob has bookmarked all."""
    posted = [author.post(f"tea {name}", visibility=name) for name in VISIBILITIES]
    posted.append(author.post("@bob tea", visibility="mentioned"))
    for id in posted:
        assert follower.client.post(f"/tweet/{id}/bookmark").status_code < 300
    return posted


def shown(page: dict[str, Any]) -> list[str]:
    """The visibilities of the results. The total must count exactly these."""
    assert page["total"] == len(page["results"])
    return sorted((tweet["visibility"] for tweet in page["results"]), key=VISIBILITIES.index)


def find_problems() -> dict[int, str]:
    return {id: problem for _, found in audit.find() for id, problem in found.items()}


@pytest.mark.core
@pytest.mark.usefixtures("ids")
def test_only_the_author_finds_them_by_author(
    search: Search, author: Person, follower: Person
) -> None:
    for q in ("from:me", "tea from:me", "tea from:alice", "tea (from:me OR from:bob)"):
        assert shown(search(author, q)) == list(VISIBILITIES), q
    for q in ("tea", "tea -from:bob", "in:home"):
        assert shown(search(author, q)) == ["public"], q
    for q in ("tea", "from:alice", "from:me from:alice", "tea OR from:me", "-from:me"):
        assert shown(search(follower, q)) == ["public"], q


def test_they_change_no_score_of_others(search: Search, author: Person, follower: Person) -> None:
    for content in ("tea", "coffee", "water"):
        author.post(content)
    [before] = search(follower, "tea")["results"]

    author.post("tea", visibility="followers")

    [after] = search(follower, "tea")["results"]
    assert after["score"] == pytest.approx(before["score"], rel=0.001)


@pytest.mark.usefixtures("ids")
def test_bookmarks_are_found_while_they_may_be_read(
    search: Search, author: Person, follower: Person
) -> None:
    author.post("tea without a bookmark", visibility="followers")
    assert shown(search(follower, "tea in:bookmarks")) == list(VISIBILITIES)
    assert shown(search(follower, "tea OR in:bookmarks")) == list(VISIBILITIES)

    follower.unfollow(author)
    assert shown(search(follower, "tea in:bookmarks")) == ["public", "unlisted"]

    accounts.suspend(user_id=author.id)
    assert shown(search(follower, "tea in:bookmarks")) == []
    accounts.restore(user_id=author.id)
    assert shown(search(follower, "tea")) == ["public"]
    assert find_problems() == {}


@pytest.mark.parametrize("sort", ["top", "newest"])
def test_pages_have_each_tweet_once(
    search: Search, author: Person, ids: list[int], sort: str
) -> None:
    pages = [search(author, "tea from:me", sort=sort, limit=1)]
    while cursor := pages[-1]["next"]:
        pages.append(search(author, "tea from:me", sort=sort, limit=1, cursor=cursor))

    assert sorted(int(tweet["id"]) for page in pages for tweet in page["results"]) == ids[:3]
    assert [page["total"] for page in pages] == [3, 3, 3]


@pytest.mark.core
def test_nobody_else_can_use_their_cursor(
    search: Search, author: Person, follower: Person, ids: list[int]
) -> None:
    cursor = search(author, "tea from:alice", limit=1)["next"]

    assert "cursor" in search(follower, "tea from:alice", cursor=cursor)["error"]["fields"]


@pytest.mark.parametrize(("scope", "count"), [("read:search", 1), ("read:search read:statuses", 3)])
def test_an_app_finds_them_only_if_it_may_read_statuses(
    search: Search, author: Person, alice: User, ids: list[int], scope: str, count: int
) -> None:
    search(author, "tea")

    found = app_of(alice, scope).get("/api/v2/search?type=statuses&q=from:me")

    assert len(found["statuses"]) == count


@pytest.mark.parametrize(
    ("scope", "counts"),
    [("read:search", [1, 1, 0, 0]), ("read:search read:statuses", [1, 1, 1, 1])],
)
def test_an_app_needs_that_scope_for_the_url_of_a_restricted_tweet(
    alice: User, ids: list[int], scope: str, counts: list[int]
) -> None:
    app = app_of(alice, scope)

    found = [app.get(f"/api/v2/search?q=http://testserver/t/{id}") for id in ids]

    assert [len(results["statuses"]) for results in found] == counts


def test_they_follow_edits_and_deletions(search: Search, author: Person) -> None:
    id = author.post("tea", visibility="followers", content_warning="breakfast")
    assert shown(search(author, "breakfast from:me")) == ["followers"]

    author.edit(id, "coffee")
    assert shown(search(author, "tea from:me")) == []
    assert shown(search(author, "coffee from:me")) == ["followers"]

    author.delete(id)
    assert shown(search(author, "from:me")) == []


def test_they_leave_the_index_with_their_author(
    search: Search, author: Person, follower: Person, ids: list[int]
) -> None:
    kept_id = follower.post("tea", visibility="followers")
    search(author, "tea")
    assert sorted(index().restricted.iter_ids()) == [*ids[1:3], kept_id]

    accounts.delete_user(user_id=author.id)

    assert shown(search(follower, "tea in:bookmarks")) == []
    assert list(index().restricted.iter_ids()) == [kept_id]


def test_an_outage_shows_none_from_the_index(
    search: Search, author: Person, settings: Any, refresh: Callable[[], None]
) -> None:
    stored = [TweetFactory.create(user_id=author.id, visibility=name) for name in VISIBILITIES]
    rebuild()
    refresh()

    with outage_of("tweets", settings):
        page = author.client.get("/search", {"q": "from:me"}).json()

    assert [int(tweet["id"]) for tweet in page["results"]] == [stored[0].id]


def test_the_public_index_has_none_of_them(search: Search, author: Person, ids: list[int]) -> None:
    search(author, "tea")
    rebuild()

    assert list(index().iter_ids()) == ids[:1]
    assert sorted(index().restricted.iter_ids()) == ids[1:3]


def test_the_worker_indexes_stored_tweets_and_changes_that_it_missed(
    search: Search, author: Person, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(outdated, "_CHECK_INTERVAL_SECONDS", 0)
    old = TweetFactory.create(user_id=author.id, content="tea", visibility="followers")
    author.post("tea")
    search(author, "tea")
    outdated.rewrite_outdated()
    assert shown(search(author, "tea from:me")) == ["public", "followers"]

    TweetFactory.create(user_id=author.id, content="tea", visibility="unlisted")
    outdated.rewrite_outdated()
    assert shown(search(author, "tea from:me")) == list(VISIBILITIES)

    Tweet.objects.filter(id=old.id).update(content="coffee")
    later = timezone.now() + timedelta(hours=1)
    cache.set(outdated._UPGRADE_KEY, (timezone.now(), later))
    outdated.rewrite_outdated()
    assert search(author, "coffee from:me")["total"] == 1


def test_the_audit_finds_and_repairs_both_indexes(author: Person) -> None:
    missing, misplaced, deleted = (
        TweetFactory.create(user_id=author.id, visibility="followers").id for _ in range(3)
    )
    index().restricted.write(read_documents([misplaced, deleted]))
    index().write(replace(one, is_restricted=False) for one in read_documents([misplaced]))
    Tweet.objects.filter(id=deleted).delete()
    problems = {missing: MISSING, misplaced: SURPLUS, deleted: SURPLUS}
    assert find_problems() == audit.recheck(list(problems)) == problems

    audit.rewrite(list(problems))

    assert find_problems() == {}
