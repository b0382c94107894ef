"""Reads tweets and people as one viewer sees them: from the cache in Redis, else from the services.

A cached page is assembled from fragments, without a query, a gRPC call or a serializer. Only group
posts cost one call, which asks whether the viewer may read their groups. Writers and leases keep
the cache fresh (`hydration.invalidate`, `hydration.leases`). If the cache is lost, is corrupt,
refuses writes or is down, the services are called.
"""

import logging
from collections.abc import Collection, Sequence
from contextlib import suppress
from typing import Protocol, cast

from common.errors import OUTAGES, Unavailable, no_such
from common.observability.metrics import FRAGMENTS_MISSED, FRAGMENTS_READ
from grpc_services.clients import accounts, tweets
from grpc_services.clients.groups import Group
from grpc_services.clients.tweets import Tweet
from hydration import fragments
from hydration.assembly import HydratedTweet, PageData, assemble_cached
from hydration.codec import (
    ANONYMOUS,
    CachedEntry,
    CachedValues,
    Row,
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
    peek_group_id,
    relations_key,
    rows_of,
    tweet_key,
    user_key,
    with_ballot,
)
from hydration.groups import load_groups
from hydration.leases import HashFields, fill, take_lease
from hydration.polls import find_ballot
from hydration.visibility import NO_RELATION, People, audience_of

log = logging.getLogger(__name__)


class GetTweets(Protocol):
    """The signature of `get_tweets`, in the tweets service's gRPC client and in its selectors."""

    def __call__(self, entry_ids: Collection[int], *, viewer_id: int | None) -> list[Tweet]: ...


def load(
    entry_ids: Sequence[int], *, viewer_id: int | None, get_tweets: GetTweets | None = None
) -> list[HydratedTweet]:
    """Returns the entries that exist, in the order given.

    Raises `Unavailable` if the tweets or accounts service is down and a value isn't cached. Only
    the viewer's own profile may be missing, and is null then.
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
    """Works like `load`, starting from the values that `fragments.fetch` returned."""
    rows = rows_of(values)
    FRAGMENTS_READ.inc(len(rows))
    results = list(map(assemble_cached, entry_ids, rows, strict=True))
    groups = _add_group_posts(results, entry_ids, rows, viewer_id) if None in results else {}
    if None not in results:
        return cast(list[HydratedTweet], results)
    reader = _Reader(viewer_id, get_tweets=get_tweets, people=People(viewer_id, groups=groups))
    for entry_id, row in zip(entry_ids, rows, strict=True):
        reader.page.add(entry_id, CachedEntry._make(row))
    return reader.read(entry_ids)


def _add_group_posts(
    results: list[HydratedTweet | None],
    entry_ids: Sequence[int],
    rows: Sequence[Row],
    viewer_id: int | None,
) -> dict[int, Group]:
    """Assembles the cached group posts that the viewer may read. Returns their groups."""
    group_ids = list(map(peek_group_id, rows))
    groups = load_groups(group_ids, viewer_id=viewer_id)
    for index, group_id in enumerate(group_ids):
        if group_id in groups:
            results[index] = assemble_cached(entry_ids[index], rows[index], groups[group_id])
    return groups


def read_shared_data(entry_ids: Sequence[int]) -> PageData:
    """Returns the data that all viewers of the entries share: the tweets and their users.

    Raises `Unavailable` if the tweets or accounts service is down and a value isn't cached.
    """
    reader = _Reader(None)
    try:
        rows = rows_of(fragments.fetch(entry_ids, viewer_id=None))
    except OUTAGES as error:
        log.warning("the cache is down: %s", error)
        reader = _Reader(None, is_cacheable=False)
    else:
        for entry_id, row in zip(entry_ids, rows, strict=True):
            reader.page.add(entry_id, CachedEntry._make(row))
    reader.read(entry_ids)
    return reader.page


def hydrate_tweets(
    records: Sequence[Tweet],
    *,
    viewer_id: int | None,
    get_tweets: GetTweets | None = None,
    people: People | None = None,
) -> list[HydratedTweet]:
    """Works like `load`, for tweets that the caller has already read.

    `get_tweets` reads their quoted tweets. `people` has the users that are already loaded.
    """
    reader = _Reader(viewer_id, get_tweets=get_tweets, people=people)
    reader.add(records)
    return reader.read([tweet.entry_id for tweet in records])


def hydrate_written(
    records: Sequence[Tweet], *, viewer_id: int, get_tweets: GetTweets, people: People | None = None
) -> list[HydratedTweet]:
    """Works like `hydrate_tweets`, for the response to a write that was checked and has committed.

    An outage must not make that write look refused, so quoted tweets are then shown as unavailable.
    """
    reader = _Reader(viewer_id, get_tweets=get_tweets, people=people)
    reader.add(records)
    ids = [tweet.entry_id for tweet in records]
    with suppress(Unavailable):
        return reader.read(ids)
    quoted_ids = {tweet.quote_of for tweet in records if tweet.quote_of}
    reader.page.entries.update(dict.fromkeys(quoted_ids.difference(ids)))
    return [reader.page.assemble(*pair) for pair in reader.page.pairs(ids)]


def check_visible(tweet: Tweet, *, viewer_id: int | None) -> None:
    """Raises `NotFound` if the viewer may not see the tweet, and so can't act on it."""
    if not is_visible(tweet, viewer_id=viewer_id):
        raise no_such("tweet")


def is_visible(tweet: Tweet, *, viewer_id: int | None) -> bool:
    reposter_id = tweet.reposted_by_id
    people = load_people({tweet.user_id, reposter_id or tweet.user_id}, viewer_id=viewer_id)
    people.groups = load_groups([tweet.group_id], viewer_id=viewer_id)
    return people.may_see(
        audience_of(tweet),
        author_id=tweet.user_id,
        reposter_id=reposter_id,
        is_private_repost=tweet.is_private_repost,
    )


def load_people(user_ids: Collection[int], *, viewer_id: int | None) -> People:
    """Loads the users, and the viewer's relations to them.

    Raises `Unavailable` if the accounts service is down and a value isn't cached.
    """
    reader = _Reader(viewer_id)
    reader.read_people(user_ids)
    return reader.page.people


def load_if_available(user_ids: Collection[int], *, viewer_id: int | None = None) -> People:
    """Loads users who decide nobody's access: the author of a new tweet, or mentioned users.

    While the accounts service is down, it leaves out those who aren't cached.
    """
    reader = _Reader(viewer_id)
    reader.read_people((), optional_ids=user_ids)
    return reader.page.people


class _Reader:
    """Reads the missing data of a page, and caches it."""

    def __init__(
        self,
        viewer_id: int | None,
        *,
        is_cacheable: bool = True,
        get_tweets: GetTweets | None = None,
        people: People | None = None,
    ) -> None:
        self._viewer_id = viewer_id
        self._is_cacheable = is_cacheable  # False after Redis failed to respond
        self._get_tweets = get_tweets or tweets.get_tweets
        self.page = PageData(people or People(viewer_id))
        if viewer_id is not None:
            self.page.people.relations[viewer_id] = NO_RELATION

    def add(self, records: Sequence[Tweet]) -> None:
        """Adds tweets that were read from their table."""
        for tweet in records:
            self.page.entries[tweet.id] = original_of(tweet)
            self.page.marks[tweet.id] = ANONYMOUS if self._viewer_id is None else mark_of(tweet)
            if ballot := find_ballot(tweet, self._viewer_id):
                self.page.ballots[tweet.id] = ballot
            if tweet.reposted_by_id is not None:
                self.page.entries[tweet.entry_id] = entry_of(tweet)

    def read(self, entry_ids: Sequence[int]) -> list[HydratedTweet]:
        page = self.page
        self._read_tweets([id for id in entry_ids if not page.has_tweet(id)])
        quotes = [tweet for _, _, tweet in page.pairs(entry_ids) if not page.has_quoted(tweet)]
        self._read_tweets({tweet.quote_of for tweet in quotes if tweet.quote_of})
        pairs = list(page.pairs(entry_ids))
        if unmarked_ids := {id for _, _, tweet in pairs for id in page.lacking_marks(tweet)}:
            self._read_marks(unmarked_ids)
            pairs = list(page.pairs(entry_ids))
        user_ids = {id for _, *pair in pairs for id in page.user_ids_of(*pair)}
        user_ids.update(id for *_, tweet in pairs for id in tweet.message_recipient_ids or ())
        optional_ids = {id for *_, tweet in pairs for id in page.mentioned_in(tweet)}
        own_ids = user_ids & {self._viewer_id}
        self.read_people(user_ids - own_ids, optional_ids=optional_ids | own_ids)
        group_ids = {tweet.group_id for *_, tweet in pairs}.difference(page.people.groups)
        page.people.groups |= load_groups(group_ids, viewer_id=self._viewer_id)
        return [page.assemble(*pair) for pair in pairs]

    def _read_tweets(self, missing_ids: Collection[int]) -> None:
        if not missing_ids:
            return
        FRAGMENTS_MISSED.labels("tweet").inc(len(missing_ids))
        entries = self.page.entries
        # Originals are requested by their own ids, because the id of a deleted repost would not
        # return its original. An id that was requested but is missing from the response is
        # therefore known not to exist. Only requested ids are cached.
        originals = [entry.tweet_id for id in missing_ids if (entry := entries.get(id))]
        requested_ids = list(dict.fromkeys([*missing_ids, *originals]))
        hashes = (
            []
            if self._viewer_id is None
            else [HashFields(marks_key(self._viewer_id), requested_ids)]
        )
        lease = take_lease(map(tweet_key, requested_ids), hashes) if self._is_cacheable else None

        entries.update(dict.fromkeys(requested_ids))
        records = self._get_tweets(requested_ids, viewer_id=self._viewer_id)
        self.add(records)

        values = {tweet_key(id): encode_entry(id, entries[id]) for id in requested_ids}
        fill(
            lease,
            values,
            {key.name: {tweet.id: self._mark(tweet.id) for tweet in records} for key in hashes},
        )

    def _read_marks(self, tweet_ids: Collection[int]) -> None:
        """Reads and caches the viewer's marks on the tweets.

        While the tweets service is down, polls appear as if the viewer had not voted.
        """
        marks_hash = HashFields(marks_key(self._viewer_id or 0), tweet_ids)
        lease = take_lease((), [marks_hash]) if self._is_cacheable else None
        with suppress(Unavailable):
            records = self._get_tweets(tweet_ids, viewer_id=self._viewer_id)
            self.add(records)
            fill(
                lease, {}, {marks_hash.name: {tweet.id: self._mark(tweet.id) for tweet in records}}
            )

    def _mark(self, tweet_id: int) -> bytes:
        mark, ballot = self.page.marks[tweet_id], self.page.ballots.get(tweet_id)
        return with_ballot(mark, ballot) if ballot else mark

    def read_people(self, user_ids: Collection[int], *, optional_ids: Collection[int] = ()) -> None:
        """Loads the users and the viewer's relations to them.

        It tries the cache first, because an author may be cached even if the tweet was not. It
        raises if a user or a relation stays unknown, because what cannot be checked is not shown.
        Leaving their tweets out would make a gap that nobody notices.
        """
        users, relations = self.page.people.users, self.page.people.relations
        unknown_ids = [id for id in dict.fromkeys([*user_ids, *optional_ids]) if id not in users]
        relation_ids = [id for id in user_ids if self._lacks_relation(id)]
        if (unknown_ids or relation_ids) and self._is_cacheable:
            try:
                values, codes = fragments.fetch_people(
                    unknown_ids, viewer_id=self._viewer_id, related_ids=relation_ids
                )
            except OUTAGES as error:
                log.warning("the cache is down: %s", error)
                self._is_cacheable = False
            else:
                for id, value in zip(unknown_ids, values, strict=True):
                    decode_user(users, id, value)
                for id, code in zip(relation_ids, codes, strict=True):
                    if relation := decode_relation(code or b""):
                        relations[id] = relation
        try:
            self._fetch_users([id for id in unknown_ids if id not in users])
        except Unavailable:
            if not users.keys() >= set(user_ids):
                raise
        self._fetch_relations([id for id in relation_ids if id not in relations])

    def _lacks_relation(self, user_id: int) -> bool:
        return self._viewer_id is not None and user_id not in self.page.people.relations

    def _fetch_users(self, missing_ids: Sequence[int]) -> None:
        if not missing_ids:
            return
        FRAGMENTS_MISSED.labels("user").inc(len(missing_ids))
        lease = take_lease(map(user_key, missing_ids)) if self._is_cacheable else None
        users = accounts.get_users(missing_ids)
        values = {}
        for user_id in missing_ids:
            user = users.get(user_id)
            json = self.page.people.users[user_id] = author_json(user) if user else None
            values[user_key(user_id)] = encode_user(user_id, json)
        fill(lease, values)

    def _fetch_relations(self, missing_ids: Sequence[int]) -> None:
        if not missing_ids or self._viewer_id is None:
            return
        FRAGMENTS_MISSED.labels("relation").inc(len(missing_ids))
        relations_hash = HashFields(relations_key(self._viewer_id), missing_ids)
        lease = take_lease((), [relations_hash]) if self._is_cacheable else None
        relations = accounts.get_relations(viewer_id=self._viewer_id, user_ids=missing_ids)
        self.page.people.relations.update(relations)
        if relations[missing_ids[0]].has_remote_viewer:
            return  # a block of a domain concerns too many such viewers to invalidate them at once
        fill(
            lease,
            {},
            {relations_hash.name: {id: encode_relation(relations[id]) for id in missing_ids}},
        )
