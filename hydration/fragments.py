"""Fetches the cached values behind entries, from which pages are assembled.

One script does that where all keys are on one server. In a Redis Cluster the values are on
different nodes, so a level of them is fetched at a time: the entries; the originals of reposts, the
quoted tweets, the people and the marks; the people behind those.
"""

import re
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from django.conf import settings

from common.redis.commands import run_all, value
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

# Defines `cached`, for scripts of other packages whose answers `complete` takes.
LIBRARY = (
    f"local VERSION, ANONYMOUS = '.{VERSION}:', '{ANONYMOUS.decode()}'\n"
    f"{read_script('hydration/cached')}"
)
_LOAD = Script(f"{LIBRARY}return cached({{unpack(ARGV, 2)}}, ARGV[1])")
_PEOPLE = Script(read_script("hydration/people"))  # one command costs less than a pipeline
_MAX_IN_SCRIPT = 5000  # Lua unpacks up to 8,000 values
_TWEET = re.compile(rb"T(\d+)\|(\d*)\|([^|]*)\|")
_REPOST = re.compile(rb"R(\d+)\|(\d+)")


def fetch(entry_ids: Sequence[int], *, viewer_id: int | None) -> CachedValues:
    """For each entry the fields of `hydration.codec.CachedEntry`, flat.

    In a cluster, values on nodes that are down count as not cached. Raises an outage if no node
    answers.
    """
    if settings.REDIS_IS_CLUSTER:
        return _Levels(viewer_id).fetch(entry_ids) if entry_ids else []
    found: CachedValues = _LOAD(
        keys=[marks_key(viewer_id or 0)], args=[viewer_id or "", *entry_ids]
    )
    return found


def fetch_people(
    user_ids: Sequence[int], *, viewer_id: int | None, related_ids: Sequence[int]
) -> tuple[list[bytes | None], list[bytes | None]]:
    """The cached values of users, and of the viewer's relations to others."""
    names = list(map(user_key, user_ids))
    is_small = 0 < len(names) <= _MAX_IN_SCRIPT and 0 < len(related_ids) <= _MAX_IN_SCRIPT
    if viewer_id is not None and is_small and not settings.REDIS_IS_CLUSTER:
        found, codes = _PEOPLE([relations_key(viewer_id), *names], related_ids)
    else:
        commands: list[Command] = [("GET", name) for name in names]
        if viewer_id is not None and related_ids:
            commands.append(("HMGET", relations_key(viewer_id), *related_ids))
        found = list(map(value, run_all(commands, is_partial=True)))
        codes = found.pop() if len(found) > len(names) else None
    return found, codes or [None] * len(related_ids)


class _Levels:
    """Fetches what the values refer to, until all of it is there."""

    def __init__(self, viewer_id: int | None) -> None:
        self._viewer_id = viewer_id
        self._values: dict[str, Any] = {}  # None is not cached
        self._relations: dict[int, bytes | None] = {viewer_id or 0: b"-"}
        self._marks: dict[int, bytes | None] = {}

    def fetch(self, entry_ids: Sequence[int]) -> CachedValues:
        self._fetch(map(tweet_key, entry_ids), (), ())
        while self._fetch_next(entry_ids):
            pass
        return [part for entry_id in entry_ids for part in self._row(entry_id)]

    def _fetch_next(self, entry_ids: Sequence[int]) -> bool:
        """The next level. Returns whether there was one."""
        tweets: set[int] = set()
        people: set[int] = set()
        mentioned: set[int] = set()
        for entry_id in entry_ids:
            tweet_id, reposter_id = self._repost(entry_id)
            author_id, quoted_id, _ = self._tweet(tweet_id)
            quoted_author_id, _, _ = self._tweet(quoted_id)
            tweets |= {id for id in (tweet_id, quoted_id) if id}
            people |= {id for id in (author_id, reposter_id, quoted_author_id) if id}
            mentioned.update(self._mentioned(tweet_id, quoted_id))
        names = [*map(tweet_key, tweets), *map(user_key, people | mentioned)]
        return self._fetch(names, people - self._relations.keys(), tweets - self._marks.keys())

    def _fetch(
        self, names: Iterable[str], people: Collection[int], tweets: Collection[int]
    ) -> bool:
        missing = [name for name in dict.fromkeys(names) if name not in self._values]
        commands: list[Command] = [("GET", name) for name in missing]
        own: list[tuple[dict[int, bytes | None], Collection[int]]] = []
        if self._viewer_id is not None:
            for name, found, ids in (
                (relations_key(self._viewer_id), self._relations, people),
                (marks_key(self._viewer_id), self._marks, tweets),
            ):
                if ids:
                    commands.append(("HMGET", name, *ids))
                    own.append((found, ids))
        if not commands:
            return False
        values = list(map(value, run_all(commands, is_partial=True)))
        self._values |= zip(missing, values[: len(missing)], strict=True)
        for (found, ids), answer in zip(own, values[len(missing) :], strict=True):
            found |= zip(ids, answer or [None] * len(ids), strict=True)
        return True

    def _repost(self, entry_id: int) -> tuple[int, int | None]:
        """The tweet that an entry shows, and the reposter."""
        match = _REPOST.match(self._values.get(tweet_key(entry_id)) or b"")
        return (int(match[1]), int(match[2])) if match else (entry_id, None)

    def _tweet(self, tweet_id: int | None) -> tuple[int | None, int | None, bool]:
        """The author, the quoted tweet, and whether the tweet is not for everyone."""
        value = self._values.get(tweet_key(tweet_id)) if tweet_id else None
        match = _TWEET.match(value or b"")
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
        mentioned = (self._values.get(user_key(id)) for id in self._mentioned(tweet_id, quoted_id))
        are_present = all(user and user.startswith(b"U") for user in mentioned)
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
        people = [id for id in (author_id, reposter_id, quoted_author_id) if id]
        codes = [code for id in people if (code := self._relations.get(id))]
        relations = b"|".join(codes) if author_id and len(codes) == len(people) else None
        if relations and (is_restricted or is_quoted_restricted):
            relations += b"/%d" % self._viewer_id
        mark = self._marks.get(tweet_id)
        if mark and quoted_id and (of_quoted := self._marks.get(quoted_id)):
            mark += b"|" + of_quoted
        return [*row, mark, relations]
