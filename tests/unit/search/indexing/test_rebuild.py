import threading
from collections.abc import Callable
from contextlib import nullcontext
from datetime import timedelta
from io import StringIO
from typing import Any
from urllib.parse import urlsplit

import pytest
from django.core.management import CommandError, call_command
from django.db import connections as databases
from django.utils import timezone
from elasticsearch.dsl import connections

from accounts.models import User
from accounts.services import suspend
from common.errors import Unavailable
from grpc_services.clients import tweets
from messaging.broker import broker
from messaging.relay import relay_all
from search.handlers import WORKER
from search.index import TOMBSTONE_RETENTION, Superseded, Tombstone, index
from search.indexing import rebuild as rebuilding
from search.indexing.rebuild import rebuild
from tests.support.channels import reset_channels
from tests.support.factories import TweetFactory
from tests.support.features.search import INDEX, INDICES, Write, document, found_ids
from tests.support.fixture_types import Drain
from tests.support.servers.proxy import Proxy
from tweets.models import Tweet
from tweets.services import post_tweet, remove_tweets

Refresh = Callable[[], None]

pytestmark = [
    pytest.mark.embedded,
    pytest.mark.django_db(transaction=True),
    pytest.mark.usefixtures("empty_index"),
]


@pytest.fixture
def small_pages(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rebuilding, "PAGE_SIZE", 5)


def existing_ids() -> set[int]:
    return set(Tweet.objects.values_list("id", flat=True))


@pytest.mark.core
def test_a_rebuild_fills_an_empty_index(alice: User) -> None:
    tweets = [TweetFactory.create(user_id=alice.id, content="hello") for _ in range(12)]

    assert rebuild() == 12

    assert set(found_ids("hello")) == {tweet.id for tweet in tweets}


def test_a_rebuild_removes_surplus_documents_and_can_be_repeated(alice: User, write: Write) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content="hello")
    write(document(1), document(2))

    for _ in range(3):
        rebuild()

        assert found_ids("hello") == [tweet.id]


def test_tweets_of_suspended_authors_are_loaded_hidden(alice: User, bob: User) -> None:
    TweetFactory.create(user_id=alice.id, content="hello")
    his = TweetFactory.create(user_id=bob.id, content="hello")
    suspend(user_id=alice.id)

    rebuild()

    assert found_ids("hello") == [his.id]
    assert len(index().find_by_author(alice.id, limit=10).items) == 1


def test_changes_during_a_rebuild_are_indexed(
    alice: User, small_pages: None, drain: Drain, refresh: Refresh
) -> None:
    """After each page, a loaded tweet and a later tweet are deleted, and one is posted."""
    for _ in range(20):
        TweetFactory.create(user_id=alice.id, content="hello")

    def change(page: Any) -> None:
        later = Tweet.objects.filter(id__gt=page[-1].id).order_by("-id").first()
        remove_tweets([page[0].id] + ([later.id] if later else []))
        post_tweet(user_id=alice.id, content="hello again")
        drain()

    rebuild(change)
    drain()
    refresh()

    assert set(found_ids("hello")) == existing_ids()


def test_changes_during_a_rebuild_are_indexed_by_a_worker_that_runs_later(
    alice: User, small_pages: None, drain: Drain, refresh: Refresh
) -> None:
    for _ in range(20):
        TweetFactory.create(user_id=alice.id, content="hello")

    def change(page: Any) -> None:
        remove_tweets([page[0].id])
        post_tweet(user_id=alice.id, content="hello again")

    rebuild(change)
    drain()
    refresh()

    assert set(found_ids("hello")) == existing_ids()


@pytest.mark.slow
def test_a_rebuild_may_run_beside_writers(
    alice: User, small_pages: None, empty_queues: None, drain: Drain, refresh: Refresh
) -> None:
    for _ in range(60):
        TweetFactory.create(user_id=alice.id, content="hello")
    done = threading.Event()
    failures: list[Exception] = []

    def act() -> None:
        try:
            while not done.is_set():
                post_tweet(user_id=alice.id, content="hello there")
                ids = list(Tweet.objects.order_by("?").values_list("id", flat=True)[:2])
                remove_tweets(ids[:1] if len(ids) > 40 else ids)
                relay_all(broker())
                broker().run_once(WORKER)
        except Exception as error:
            failures.append(error)
        finally:
            broker().close()
            databases.close_all()

    actor = threading.Thread(target=act)
    actor.start()
    try:
        for _ in range(3):
            rebuild()
    finally:
        done.set()
        actor.join()
    drain()
    refresh()

    assert failures == []
    assert set(found_ids("hello")) == existing_ids()


def test_a_rebuild_keeps_recent_tombstones_only(write: Write) -> None:
    recent, old = document(1), document(2)
    write(
        Tombstone(id=recent.id, deleted_at=timezone.now()),
        Tombstone(id=old.id, deleted_at=timezone.now() - TOMBSTONE_RETENTION - timedelta(hours=1)),
    )

    rebuild()
    write(recent, old)  # their late creation

    assert found_ids("hello") == [old.id]


def test_a_rebuild_replaces_one_that_was_killed(alice: User, write: Write) -> None:
    tweet = TweetFactory.create(user_id=alice.id, content="hello")
    killed = index().rebuild()
    killed.load([document(1)])

    rebuild()

    assert found_ids("hello") == [tweet.id]


def test_a_rebuild_fails_after_another_has_started(write: Write) -> None:
    write(document(1))
    first, second = index().rebuild(), index().rebuild()
    second.load([document(2)])

    with pytest.raises(Superseded):
        first.finish()
    second.finish()

    assert len(found_ids("hello")) == 1


def test_a_rebuild_that_ended_although_it_seems_to_have_failed_is_kept(refresh: Refresh) -> None:
    """The answer to its last request was lost."""
    entry, building = document(1), index().rebuild()
    building.load([entry])
    building.finish()

    building.abandon()

    assert found_ids("hello") == [entry.id]


def test_a_failed_rebuild_leaves_the_index_unchanged(
    alice: User, write: Write, take_down: Callable[[str], None]
) -> None:
    entry = document(1)
    write(entry)
    TweetFactory.create(user_id=alice.id, content="hello")
    take_down("accounts")

    with pytest.raises(Unavailable):
        rebuild()

    assert found_ids("hello") == [entry.id]


@pytest.mark.parametrize("retry_seconds", [60, 0], ids=["a short outage", "a long one"])
def test_a_page_is_retried_for_some_time(
    alice: User,
    settings: Any,
    take_down: Callable[[str], None],
    monkeypatch: pytest.MonkeyPatch,
    retry_seconds: int,
) -> None:
    monkeypatch.setattr(rebuilding, "PAGE_SIZE", 1)
    monkeypatch.setattr(rebuilding, "RETRY_SECONDS", retry_seconds)
    first, _ = sorted(tweet.id for tweet in TweetFactory.create_batch(2, user_id=alice.id))
    channels = settings.GRPC_CHANNELS

    def start_outage(page: Any) -> None:
        if page[0].id == first:
            take_down("tweets")

    def end_outage(*_: object) -> None:
        settings.GRPC_CHANNELS = channels
        reset_channels()

    monkeypatch.setattr(rebuilding.log, "warning", end_outage)

    with nullcontext() if retry_seconds else pytest.raises(Unavailable):
        assert rebuild(start_outage) == 2


@pytest.mark.real
def test_a_rebuild_gives_the_index_the_operators_number_of_shards(settings: Any) -> None:
    settings.ELASTICSEARCH_SHARDS = 3

    rebuild()

    [rebuilt] = connections.get_connection().indices.get_settings(index=INDEX).values()
    assert rebuilt["settings"]["index"]["number_of_shards"] == "3"


def test_a_failed_rebuild_raises_its_own_error_after_another_has_started(alice: User) -> None:
    TweetFactory.create(user_id=alice.id, content="hello")

    def fail(_: object) -> None:
        index().rebuild().load([document(1)])
        raise LookupError

    with pytest.raises(LookupError):
        rebuild(fail)


@pytest.mark.real
def test_a_failed_rebuild_raises_its_own_error_while_the_index_is_down(
    alice: User, settings: Any
) -> None:
    TweetFactory.create(user_id=alice.id, content="hello")
    proxy = Proxy(int(urlsplit(settings.ELASTICSEARCH_URL).port or 0))

    def fail(_: object) -> None:
        proxy.cut()
        proxy.close()
        raise LookupError

    hosts = f"http://127.0.0.1:{proxy.port}"
    settings.SEARCH_INDEX = settings.SEARCH_INDEX | {"hosts": hosts}
    index.cache_clear()
    try:
        with pytest.raises(LookupError):
            rebuild(fail)
    finally:
        index.cache_clear()


@pytest.mark.real
def test_a_rebuild_replaces_the_index_by_an_alias_and_leaves_no_other_index(
    write: Write,
) -> None:
    client = connections.get_connection()
    write(document(1))
    assert list(client.indices.get(index=INDICES, ignore_unavailable=True)) == [INDEX]

    for _ in range(2):
        rebuild()

        name, restricted = sorted(client.indices.get(index=INDICES))
        assert restricted.startswith(f"{INDEX}-restricted-2")
        assert name.startswith(f"{INDEX}-2")
        aliases = client.indices.get_alias(index=name)[name]["aliases"]
        assert list(aliases) == [INDEX]


@pytest.mark.parametrize("command", ["rebuild_search", "search_index --rebuild"])
def test_the_commands_print_the_number_of_tweets(alice: User, command: str) -> None:
    TweetFactory.create(user_id=alice.id)
    out = StringIO()

    call_command(*command.split(), stdout=out)

    assert out.getvalue() == "1 tweets in the new search index\n"


def test_the_command_fails_after_another_rebuild_has_started(
    alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    TweetFactory.create(user_id=alice.id)
    find = tweets.list_tweets

    def start_another(**query: Any) -> Any:
        index().rebuild()
        return find(**query)

    monkeypatch.setattr(tweets, "list_tweets", start_another)

    with pytest.raises(CommandError, match="another rebuild_search has started"):
        call_command("rebuild_search")
