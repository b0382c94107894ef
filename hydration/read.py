"""Reads tweets and people as one viewer sees them: from the cache in Redis, else from the services.

A cached page is assembled from fragments, without a query, a gRPC call or a serializer. Writers and
leases keep the cache fresh (`hydration.invalidate`, `hydration.leases`). If it is lost, holds junk,
refuses writes or is down, the services are called.
"""

import logging
from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import Protocol, cast

from common.errors import OUTAGES, Unavailable, no_such
from common.observability.metrics import FRAGMENTS_MISSED, FRAGMENTS_READ
from grpc_services.clients import accounts, tweets
from grpc_services.clients.tweets import Tweet
from hydration import fragments
from hydration.assembly import HydratedTweet, Parts, assemble_cached
from hydration.codec import (
    ANONYMOUS,
    CachedEntry,
    CachedValues,
    author_json,
    decode_relation,
    decode_user,
    encode_entry,
    encode_relation,
    encode_user,
    entry_of,
    mark_of,
    marks_key,
    original_of,
    relations_key,
    rows_of,
    tweet_key,
    user_key,
    with_ballot,
)
from hydration.leases import Hash, fill, take_lease
from hydration.polls import find_ballot
from hydration.visibility import NO_RELATION, People, audience_of

log = logging.getLogger(__name__)


class GetTweets(Protocol):
    """`grpc_services.clients.tweets.get_tweets`, or tweets' own selector."""

    def __call__(self, entry_ids: Collection[int], *, viewer_id: int | None) -> list[Tweet]: ...


def load(
    entry_ids: Sequence[int], *, viewer_id: int | None, get_tweets: GetTweets | None = None
) -> list[HydratedTweet]:
    """The entries that exist, in the order given.

    Raises `Unavailable` if tweets is down and an entry isn't cached. While accounts is down,
    authors who aren't cached are null.
    """
    if not entry_ids:
        return []
    try:
        values = fragments.fetch(entry_ids, viewer_id=viewer_id)
    except OUTAGES as error:
        log.warning("the cache is down: %s", error)
        return _Reader(viewer_id, is_cacheable=False, get_tweets=get_tweets).read(entry_ids)
    return complete(entry_ids, values, viewer_id=viewer_id, get_tweets=get_tweets)


def complete(
    entry_ids: Sequence[int],
    values: CachedValues,
    *,
    viewer_id: int | None,
    get_tweets: GetTweets | None = None,
) -> list[HydratedTweet]:
    """As `load`, from what `fragments.fetch` returned for the entries."""
    rows = rows_of(values)
    FRAGMENTS_READ.inc(len(rows))
    assembled = list(map(assemble_cached, entry_ids, rows))
    if None not in assembled:
        return cast(list[HydratedTweet], assembled)
    reader = _Reader(viewer_id, get_tweets=get_tweets)
    for entry_id, row in zip(entry_ids, rows, strict=True):
        reader.parts.add(entry_id, CachedEntry._make(row))
    return reader.read(entry_ids)


def read_parts(entry_ids: Sequence[int]) -> Parts:
    """The parts that all viewers of the entries share: the tweets and their people.

    Raises `Unavailable` if tweets or accounts is down and a part isn't cached.
    """
    reader = _Reader(None, needs_people=True)
    try:
        rows = rows_of(fragments.fetch(entry_ids, viewer_id=None))
    except OUTAGES as error:
        log.warning("the cache is down: %s", error)
        reader = _Reader(None, is_cacheable=False, needs_people=True)
    else:
        for entry_id, row in zip(entry_ids, rows, strict=True):
            reader.parts.add(entry_id, CachedEntry._make(row))
    reader.read(entry_ids)
    return reader.parts


def show(
    found: Sequence[Tweet],
    *,
    viewer_id: int | None,
    get_tweets: GetTweets | None = None,
    people: People | None = None,
) -> list[HydratedTweet]:
    """As `load`, for tweets that the caller has read.

    `get_tweets` reads those that they quote. `people` are those whom the caller knows already.
    """
    reader = _Reader(viewer_id, get_tweets=get_tweets, people=people)
    reader.add(found)
    return reader.read([tweet.entry_id for tweet in found])


def check_visible(tweet: Tweet, *, viewer_id: int | None) -> None:
    """Raises `NotFound` if the viewer may not see the tweet, and so can't act on it."""
    if not is_visible(tweet, viewer_id=viewer_id):
        raise no_such("tweet")


def is_visible(tweet: Tweet, *, viewer_id: int | None) -> bool:
    reposter_id = tweet.reposted_by_id
    people = load_people({tweet.user_id, reposter_id or tweet.user_id}, viewer_id=viewer_id)
    return people.may_see(audience_of(tweet), author_id=tweet.user_id, reposter_id=reposter_id)


def load_people(
    user_ids: Collection[int], *, viewer_id: int | None, needs_all: bool = False
) -> People:
    """While accounts is down, leaves out those who aren't cached, or with `needs_all` raises."""
    reader = _Reader(viewer_id, needs_people=needs_all)
    reader.read_people(user_ids)
    return reader.parts.people


class _Reader:
    """Reads the parts of a page that aren't known, and caches them."""

    def __init__(
        self,
        viewer_id: int | None,
        *,
        is_cacheable: bool = True,
        needs_people: bool = False,
        get_tweets: GetTweets | None = None,
        people: People | None = None,
    ) -> None:
        self._viewer_id = viewer_id
        self._is_cacheable = is_cacheable  # False after Redis failed to answer
        self._needs_people = needs_people  # instead of null authors
        self._get_tweets = get_tweets or tweets.get_tweets
        self.parts = Parts(people or People(viewer_id))
        if viewer_id is not None:
            self.parts.people.relations[viewer_id] = NO_RELATION

    def add(self, found: Sequence[Tweet]) -> None:
        """Tweets that were read from their table."""
        for tweet in found:
            self.parts.entries[tweet.id] = original_of(tweet)
            self.parts.marks[tweet.id] = ANONYMOUS if self._viewer_id is None else mark_of(tweet)
            if ballot := find_ballot(tweet, self._viewer_id):
                self.parts.ballots[tweet.id] = ballot
            if tweet.reposted_by_id is not None:
                self.parts.entries[tweet.entry_id] = entry_of(tweet)

    def read(self, entry_ids: Sequence[int]) -> list[HydratedTweet]:
        parts = self.parts
        self._read_tweets([id for id in entry_ids if not parts.has_tweet(id)])
        quotes = [tweet for _, _, tweet in parts.pairs(entry_ids) if not parts.has_quoted(tweet)]
        self._read_tweets({tweet.quote_of for tweet in quotes if tweet.quote_of})
        pairs = list(parts.pairs(entry_ids))
        if unmarked := {id for _, _, tweet in pairs for id in parts.lacking_marks(tweet)}:
            self._read_marks(unmarked)
            pairs = list(parts.pairs(entry_ids))
        user_ids = {id for _, *pair in pairs for id in parts.people_of(*pair)}
        user_ids.update(id for *_, tweet in pairs for id in tweet.shown_recipient_ids or ())
        self.read_people(user_ids, [id for *_, tweet in pairs for id in parts.mentioned_in(tweet)])
        return [parts.assemble(*pair) for pair in pairs]

    def _read_tweets(self, missing: Collection[int]) -> None:
        if not missing:
            return
        FRAGMENTS_MISSED.labels("tweet").inc(len(missing))
        entries = self.parts.entries
        # Originals are requested by their own ids, because the id of a deleted repost leads to no
        # original. So a requested id that the answer lacks does not exist, and only requested ids
        # are cached.
        originals = [entry.tweet_id for id in missing if (entry := entries.get(id))]
        requested = list(dict.fromkeys([*missing, *originals]))
        own = [] if self._viewer_id is None else [Hash(marks_key(self._viewer_id), requested)]
        lease = take_lease(map(tweet_key, requested), own) if self._is_cacheable else None

        entries.update(dict.fromkeys(requested))
        fresh = self._get_tweets(requested, viewer_id=self._viewer_id)
        self.add(fresh)

        values = {tweet_key(id): encode_entry(id, entries[id]) for id in requested}
        fill(
            lease, values, {key.name: {one.id: self._mark(one.id) for one in fresh} for key in own}
        )

    def _read_marks(self, tweet_ids: Collection[int]) -> None:
        """Leaves the cached tweets alone. While tweets is down, polls look as before a vote."""
        own = Hash(marks_key(self._viewer_id or 0), tweet_ids)
        lease = take_lease((), [own]) if self._is_cacheable else None
        with suppress(Unavailable):
            fresh = self._get_tweets(tweet_ids, viewer_id=self._viewer_id)
            self.add(fresh)
            fill(lease, {}, {own.name: {one.id: self._mark(one.id) for one in fresh}})

    def _mark(self, tweet_id: int) -> bytes:
        mark, ballot = self.parts.marks[tweet_id], self.parts.ballots.get(tweet_id)
        return with_ballot(mark, ballot) if ballot else mark

    def read_people(self, user_ids: Collection[int], mentioned_ids: Collection[int] = ()) -> None:
        """Tries the cache first: an author may be cached even if the tweet was not."""
        users, relations = self.parts.people.users, self.parts.people.relations
        unknown = [id for id in dict.fromkeys([*user_ids, *mentioned_ids]) if id not in users]
        unrelated = [id for id in user_ids if self._lacks_relation(id)]
        if (unknown or unrelated) and self._is_cacheable:
            try:
                values, codes = fragments.fetch_people(
                    unknown, viewer_id=self._viewer_id, related_ids=unrelated
                )
            except OUTAGES as error:
                log.warning("the cache is down: %s", error)
                self._is_cacheable = False
            else:
                for id, value in zip(unknown, values, strict=True):
                    decode_user(users, id, value)
                for id, code in zip(unrelated, codes, strict=True):
                    if relation := decode_relation(code or b""):
                        relations[id] = relation
        self._call_users([id for id in unknown if id not in users])
        self._call_relations([id for id in unrelated if id not in relations])

    def _lacks_relation(self, user_id: int) -> bool:
        return self._viewer_id is not None and user_id not in self.parts.people.relations

    def _call_users(self, missing: Sequence[int]) -> None:
        if not missing:
            return
        FRAGMENTS_MISSED.labels("user").inc(len(missing))
        lease = take_lease(map(user_key, missing)) if self._is_cacheable else None
        try:
            found = accounts.get_users(missing)
        except Unavailable:
            if self._needs_people:
                raise
            return  # the tweets are shown with a null author
        values = {}
        for user_id in missing:
            user = found.get(user_id)
            json = self.parts.people.users[user_id] = author_json(user) if user else None
            values[user_key(user_id)] = encode_user(user_id, json)
        fill(lease, values)

    def _call_relations(self, missing: Sequence[int]) -> None:
        if not missing or self._viewer_id is None:
            return
        FRAGMENTS_MISSED.labels("relation").inc(len(missing))
        own = Hash(relations_key(self._viewer_id), missing)
        lease = take_lease((), [own]) if self._is_cacheable else None
        try:
            found = accounts.get_relations(viewer_id=self._viewer_id, user_ids=missing)
        except Unavailable:
            if self._needs_people:
                raise
            return  # see `hydration.visibility`
        self.parts.people.relations.update(found)
        fill(lease, {}, {own.name: {id: encode_relation(found[id]) for id in missing}})
