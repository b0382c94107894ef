"""Fetches the cached values behind entries, from which pages are assembled.

If all keys are on one server, a single Lua script fetches them. In a Redis Cluster they are on
different nodes, so they are fetched in rounds: first the entries; then the reposted and quoted
tweets, the users and the marks; and finally the authors of those tweets.
"""

import re
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from django.conf import settings

from common.redis.commands import reply_or_none, run_all
from common.redis.lanes import Command
from common.redis.scripts import Script, read_script
from hydration.codec import (
    ANONYMOUS,
    VERSION,
    CachedValues,
    marks_key,
    relations_key,
    tweet_key,
    user_key,
)
from hydration.mentions import find_mentioned

# Lua source that defines the function `cached`. Other packages include it in their scripts, and
# pass its result to `hydration.read.complete`.
LUA_LIBRARY = (
    f"local VERSION, ANONYMOUS = '.{VERSION}:', '{ANONYMOUS.decode()}'\n"
    f"{read_script('hydration/cached')}"
)
_LOAD_SCRIPT = Script(f"{LUA_LIBRARY}return cached({{unpack(ARGV, 2)}}, ARGV[1])")
_PEOPLE_SCRIPT = Script(read_script("hydration/people"))  # one command costs less than a pipeline
_MAX_SCRIPT_ARGUMENTS = 5000  # Lua unpacks up to 8,000 values
_TWEET_PATTERN = re.compile(rb"T(\d+)\|(\d*)\|([^|]*)\|")
_REPOST_PATTERN = re.compile(rb"R(\d+)\|(\d+)")


def fetch(entry_ids: Sequence[int], *, viewer_id: int | None) -> CachedValues:
    """Returns the fields of each entry's `hydration.codec.CachedEntry`, as one flat list.

    In a cluster, values on nodes that are down are treated as cache misses. Raises an outage error
    if no node responds.
    """
    if settings.REDIS_IS_CLUSTER:
        return _ClusterFetcher(viewer_id).fetch(entry_ids) if entry_ids else []
    values: CachedValues = _LOAD_SCRIPT(
        keys=[marks_key(viewer_id or 0)], args=[viewer_id or "", *entry_ids]
    )
    return values


def fetch_people(
    user_ids: Sequence[int], *, viewer_id: int | None, related_ids: Sequence[int]
) -> tuple[list[bytes | None], list[bytes | None]]:
    """Returns the cached values of users, and of the viewer's relations to others."""
    names = list(map(user_key, user_ids))
    is_small = (
        0 < len(names) <= _MAX_SCRIPT_ARGUMENTS and 0 < len(related_ids) <= _MAX_SCRIPT_ARGUMENTS
    )
    if viewer_id is not None and is_small and not settings.REDIS_IS_CLUSTER:
        values, codes = _PEOPLE_SCRIPT([relations_key(viewer_id), *names], related_ids)
    else:
        commands: list[Command] = [("GET", name) for name in names]
        if viewer_id is not None and related_ids:
            commands.append(("HMGET", relations_key(viewer_id), *related_ids))
        values = list(map(reply_or_none, run_all(commands, is_partial=True)))
        codes = values.pop() if len(values) > len(names) else None
    return values, codes or [None] * len(related_ids)


class _ClusterFetcher:
    """Fetches values from a Redis Cluster, following their references one level at a time."""

    def __init__(self, viewer_id: int | None) -> None:
        self._viewer_id = viewer_id
        self._values: dict[str, Any] = {}  # None means not cached
        self._relations: dict[int, bytes | None] = {viewer_id or 0: b"-"}
        self._marks: dict[int, bytes | None] = {}

    def fetch(self, entry_ids: Sequence[int]) -> CachedValues:
        self._fetch(map(tweet_key, entry_ids), (), ())
        while self._fetch_next(entry_ids):
            pass
        return [field for entry_id in entry_ids for field in self._row(entry_id)]

    def _fetch_next(self, entry_ids: Sequence[int]) -> bool:
        """Fetches the values that the fetched values refer to. Returns whether there were any."""
        tweet_ids: set[int] = set()
        user_ids: set[int] = set()
        mentioned_ids: set[int] = set()
        for entry_id in entry_ids:
            tweet_id, reposter_id = self._repost(entry_id)
            author_id, quoted_id, _ = self._tweet(tweet_id)
            quoted_author_id, _, _ = self._tweet(quoted_id)
            tweet_ids |= {id for id in (tweet_id, quoted_id) if id}
            user_ids |= {id for id in (author_id, reposter_id, quoted_author_id) if id}
            mentioned_ids.update(self._mentioned(tweet_id, quoted_id))
        names = [*map(tweet_key, tweet_ids), *map(user_key, user_ids | mentioned_ids)]
        return self._fetch(names, user_ids - self._relations.keys(), tweet_ids - self._marks.keys())

    def _fetch(
        self, names: Iterable[str], user_ids: Collection[int], tweet_ids: Collection[int]
    ) -> bool:
        missing_keys = [name for name in dict.fromkeys(names) if name not in self._values]
        commands: list[Command] = [("GET", name) for name in missing_keys]
        hash_reads: list[tuple[dict[int, bytes | None], Collection[int]]] = []
        if self._viewer_id is not None:
            for name, target, ids in (
                (relations_key(self._viewer_id), self._relations, user_ids),
                (marks_key(self._viewer_id), self._marks, tweet_ids),
            ):
                if ids:
                    commands.append(("HMGET", name, *ids))
                    hash_reads.append((target, ids))
        if not commands:
            return False
        values = list(map(reply_or_none, run_all(commands, is_partial=True)))
        self._values |= zip(missing_keys, values[: len(missing_keys)], strict=True)
        for (target, ids), reply in zip(hash_reads, values[len(missing_keys) :], strict=True):
            target |= zip(ids, reply or [None] * len(ids), strict=True)
        return True

    def _repost(self, entry_id: int) -> tuple[int, int | None]:
        """Returns the tweet that an entry shows, and the reposter."""
        match = _REPOST_PATTERN.match(self._values.get(tweet_key(entry_id)) or b"")
        return (int(match[1]), int(match[2])) if match else (entry_id, None)

    def _tweet(self, tweet_id: int | None) -> tuple[int | None, int | None, bool]:
        """Returns the author, the quoted tweet, and whether the tweet is restricted."""
        value = self._values.get(tweet_key(tweet_id)) if tweet_id else None
        match = _TWEET_PATTERN.match(value or b"")
        if match is None:
            return None, None, False
        return int(match[1]), int(match[2]) if match[2] else None, bool(match[3])

    def _mentioned(self, *tweet_ids: int | None) -> list[int]:
        values = (self._values.get(tweet_key(id)) or b"" for id in tweet_ids if id)
        return find_mentioned(b"".join(values))

    def _row(self, entry_id: int) -> Sequence[bytes | None]:
        tweet_id, reposter_id = self._repost(entry_id)
        author_id, quoted_id, is_restricted = self._tweet(tweet_id)
        quoted_author_id, _, is_quoted_restricted = self._tweet(quoted_id)
        mentions = (self._values.get(user_key(id)) for id in self._mentioned(tweet_id, quoted_id))
        are_present = all(user and user.startswith(b"U") for user in mentions)
        row = [
            self._values.get(tweet_key(entry_id)),
            self._values.get(tweet_key(tweet_id)) if reposter_id else None,
            self._values.get(user_key(reposter_id)) if reposter_id else None,
            self._values.get(user_key(author_id)) if author_id and are_present else None,
            self._values.get(tweet_key(quoted_id)) if quoted_id else None,
            self._values.get(user_key(quoted_author_id)) if quoted_author_id else None,
        ]
        if self._viewer_id is None:
            return [*row, ANONYMOUS, b""]
        user_ids = [id for id in (author_id, reposter_id, quoted_author_id) if id]
        codes = [code for id in user_ids if (code := self._relations.get(id))]
        relations = b"|".join(codes) if author_id and len(codes) == len(user_ids) else None
        if relations and (is_restricted or is_quoted_restricted):
            relations += b"/%d" % self._viewer_id
        mark = self._marks.get(tweet_id)
        if mark and quoted_id and (quoted_mark := self._marks.get(quoted_id)):
            mark += b"|" + quoted_mark
        return [*row, mark, relations]
