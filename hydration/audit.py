"""Finds cached values that differ from the services' data, and drops them."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import batched
from typing import Any, Literal

from django.utils import timezone

from common import file_urls
from common.ids import parse_id
from common.redis.client import redis_client
from common.redis.commands import reply_or_none, run_all
from common.redis.lanes import Command
from grpc_services.clients import accounts, contacts, tweets
from grpc_services.clients.accounts import Relation
from grpc_services.clients.filters import get_filters
from hydration.codec import (
    VERSION,
    Entry,
    author_json,
    decode_entry,
    decode_relation,
    decode_user,
    encode_relation,
    entry_of,
    mark_of,
    marks_key,
    relations_key,
    split_mark,
    tweet_key,
    user_key,
)
from hydration.filter_codec import decode_words, filters_key, words_of
from hydration.polls import find_ballot
from hydration.unsearchable import HIDING_KEY, read_cached

_SCAN_BATCH_SIZE = 500
_KINDS = ("tweet", "user", "marks", "relations", "filters", "unsearchable")


def iter_cached() -> Iterator[list[str]]:
    """Yields the names of all cached keys, in batches. A name may occur twice."""
    for kind in _KINDS:
        names = redis_client().scan_iter(match=f"{kind}.{VERSION}:*", count=_SCAN_BATCH_SIZE)
        for batch in batched(names, _SCAN_BATCH_SIZE):
            yield [
                name.decode()
                for name in batch
                if _owner(name.decode()) or name == HIDING_KEY.encode()
            ]


def find_stale(names: Sequence[str]) -> list[tuple[str, int]]:
    """Returns a pair of a key and a field for each stale value under the keys in `names`.

    The field is 0 unless the key is a hash (`marks`, `relations`). Leases and corrupt values are
    not reported, because readers already ignore them.
    """
    owners: dict[str, list[int]] = {kind: [] for kind in _KINDS}
    for name in names:
        owners[name.partition(".")[0]].append(_owner(name) or 0)
    stale = [(tweet_key(id), 0) for id in _find_stale_entries(owners["tweet"])]
    stale += [(user_key(id), 0) for id in _find_stale_users(owners["user"])]
    stale += [(filters_key(id), 0) for id in _find_stale_filters(owners["filters"])]
    for viewer_id in owners["marks"]:
        stale += [(marks_key(viewer_id), id) for id in _find_stale_marks(viewer_id)]
    for viewer_id in owners["relations"]:
        stale += [(relations_key(viewer_id), id) for id in _find_stale_relations(viewer_id)]
        if _is_stale_list(viewer_id, "blocked_ids"):
            stale.append((relations_key(viewer_id), 0))
    if owners["unsearchable"] and _is_stale_list(0, "hiding_ids"):
        stale.append((HIDING_KEY, 0))
    return stale


def drop_stale(stale: Iterable[tuple[str, int]]) -> None:
    """Drops the keys and hash fields that `find_stale` returned."""
    commands: list[Command] = [
        ("HDEL", name, field) if field else ("UNLINK", name) for name, field in stale
    ]
    run_all(commands)


def drop_all() -> None:
    """Drops every cached value, as is needed after a setting has changed how they are made."""
    for names in iter_cached():
        drop_stale((name, 0) for name in names)


def _owner(name: str) -> int | None:
    """Returns the id in a key's name, or None for a name that is not ours."""
    return parse_id(name.partition(":")[2].removeprefix("{feed:").removesuffix("}"))


def _find_stale_entries(entry_ids: Sequence[int]) -> list[int]:
    cached: dict[int, Entry | None] = {}
    for id, blob in zip(entry_ids, _fetch(map(tweet_key, entry_ids)), strict=True):
        decode_entry(cached, id, blob)
    originals = {entry.tweet_id for entry in cached.values() if entry}
    actual_tweets = {tweet.entry_id: tweet for tweet in tweets.get_tweets({*cached, *originals})}
    stale = []
    for id, entry in cached.items():
        tweet = actual_tweets.get(id)
        if entry and tweet is None and entry.tweet_id != id and entry.tweet_id not in actual_tweets:
            continue  # a repost of a deleted tweet shows nothing, so its key does no harm
        if not _is_same(entry, entry_of(tweet) if tweet else None):
            stale.append(id)
    return stale


def _find_stale_users(user_ids: Sequence[int]) -> list[int]:
    cached: dict[int, bytes | None] = {}
    for id, blob in zip(user_ids, _fetch(map(user_key, user_ids)), strict=True):
        decode_user(cached, id, blob)
    actual_users = {id: author_json(user) for id, user in accounts.get_users(cached).items()}
    return [id for id, json in cached.items() if not _is_same(json, actual_users.get(id))]


def _is_same(cached: Entry | bytes | None, actual: Entry | bytes | None) -> bool:
    """Accepts a value from before midnight, whose signed URLs are still valid."""
    return cached == actual or file_urls.is_same_but_for_the_day(repr(cached), repr(actual))


def _find_stale_filters(viewer_ids: Sequence[int]) -> list[int]:
    cached = map(decode_words, _fetch(map(filters_key, viewer_ids)))
    actual = get_filters(set(viewer_ids))
    return [
        id
        for id, words in zip(viewer_ids, cached, strict=True)
        if words is not None and words != words_of(actual[id])
    ]


def _find_stale_marks(viewer_id: int) -> list[int]:
    cached = {id: split_mark(value) for id, value in _fetch_hash(marks_key(viewer_id))}
    stale = []
    for tweet in tweets.get_tweets([id for id in cached if cached[id][0]], viewer_id=viewer_id):
        mark, ballot = cached[tweet.entry_id]
        actual = find_ballot(tweet, viewer_id)
        # A ballot from an earlier round is harmless, because readers ignore it.
        is_current = ballot and actual and ballot.round == actual.round
        if mark != mark_of(tweet) or (is_current and ballot != actual):
            stale.append(tweet.entry_id)
    return stale


def _find_stale_relations(viewer_id: int) -> list[int]:
    cached = {
        id: _without_ended_mute(relation)
        for id, code in _fetch_hash(relations_key(viewer_id))
        if (relation := decode_relation(code))
    }
    actual = accounts.get_relations(viewer_id=viewer_id, user_ids=cached)
    ids = {id for id in cached if encode_relation(cached[id]) != encode_relation(actual[id])}
    # Nothing invalidates the relation to a deleted account, whose tweets are hidden anyway.
    return sorted(ids - accounts.find_deleted(ids))


def _is_stale_list(viewer_id: int, name: Literal["hiding_ids", "blocked_ids"]) -> bool:
    """Checks one of the lists of `hydration.unsearchable`. A deleted account does no harm there."""
    index = 0 if name == "hiding_ids" else 1
    cached = read_cached(viewer_id)[index]
    if cached is None:
        return False
    actual = contacts.get_unsearchable(viewer_id)[index]
    return cached - accounts.find_deleted(cached - actual) != actual


def _without_ended_mute(relation: Relation) -> Relation:
    """Clears an expired mute, which the accounts service leaves out and readers ignore."""
    if relation.muted_until is None or relation.muted_until > timezone.now():
        return relation
    return replace(relation, muting=False, muted_until=None)


def _fetch_hash(name: str) -> list[tuple[int, bytes]]:
    reply: Any = reply_or_none(run_all([("HGETALL", name)])[0]) or []
    pairs = zip(reply[::2], reply[1::2], strict=True)
    return [(int(id), cached) for id, cached in pairs if parse_id(id)]


def _fetch(names: Iterable[str]) -> list[bytes | None]:
    return [reply_or_none(reply) for reply in run_all([("GET", name) for name in names])]
