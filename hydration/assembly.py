"""Assembles the JSON of tweets from fragments, without I/O."""

import math
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

import orjson

from common.memoizing import memoize_small
from grpc_services.clients.groups import Group
from hydration.codec import (
    ANONYMOUS,
    MARK_JSON,
    CachedEntry,
    Entry,
    Row,
    decode_entry,
    decode_relation,
    decode_user,
    split_mark,
)
from hydration.mentions import find_mentioned, strip_gone_mentions
from hydration.polls import NO_BALLOT, Ballot, serialize_poll
from hydration.shapes.tweets import serialize_group
from hydration.visibility import People

# A process memoizes this many assembled tweets. Each takes about 3 kB with its cached values.
MEMO_SIZE = 8192


class HydratedTweet(NamedTuple):
    """A tweet as one viewer sees it under one entry."""

    entry_id: int
    tweet_id: int
    is_visible: bool  # the viewer may see the tweet and the repost
    left_out_until: float  # applies to timelines: see `People.left_out_until`
    json: bytes
    follows_author: bool
    is_listed: bool  # see `People.is_listed`; if false, timelines leave the tweet out
    may_be_filtered: bool  # see `hydration.filters`
    is_hidden_repost: bool = False  # the feed and lists leave it out, but profiles show it
    hides_from_search: bool = False  # see `People.hides_from_search`
    is_for_list: bool = False  # Home leaves it to an exclusive list
    group_id: int | None = None


@dataclass(slots=True)
class PageData:
    """The data that has been loaded for a page.

    In the dictionaries, None means that the item does not exist. A missing key means that it has
    not been loaded.
    """

    people: People
    entries: dict[int, Entry | None] = field(default_factory=dict)
    marks: dict[int, bytes] = field(default_factory=dict)
    ballots: dict[int, Ballot] = field(default_factory=dict)

    def add(self, entry_id: int, cached: CachedEntry) -> None:
        decode_entry(self.entries, entry_id, cached.entry)
        entry = self.entries.get(entry_id)
        if entry is None:
            return
        users = self.people.users
        if entry.tweet_id != entry_id:
            if not (cached.original or b"").startswith(b"R"):  # a repost is never reposted
                decode_entry(self.entries, entry.tweet_id, cached.original)
            decode_user(users, entry.user_id, cached.reposter)
        mark, _, quoted_mark = (cached.mark or b"").partition(b"|")
        self._add_mark(entry.tweet_id, mark)
        tweet = self.entries.get(entry.tweet_id)
        if tweet is None:
            return
        decode_user(users, tweet.user_id, cached.author)
        if tweet.quote_of is not None:
            decode_entry(self.entries, tweet.quote_of, cached.quoted)
            self._add_mark(tweet.quote_of, mark if mark == ANONYMOUS else quoted_mark)
            if quoted := self.entries.get(tweet.quote_of):
                decode_user(users, quoted.user_id, cached.quoted_author)
        if cached.relations:
            self._add_relations(self.user_ids_of(entry, tweet), cached.relations)

    def _add_mark(self, tweet_id: int, value: bytes) -> None:
        mark, ballot = split_mark(value)
        if mark:
            self.marks[tweet_id] = mark
        if ballot:
            self.ballots[tweet_id] = ballot

    def _add_relations(self, user_ids: Sequence[int], relations: bytes) -> None:
        codes, _, viewer_id = relations.partition(b"/")
        for user_id, code in zip(user_ids, codes.split(b"|"), strict=False):
            if relation := decode_relation(code):
                self.people.relations[user_id] = relation
        if viewer_id.isdigit():  # anything else is junk
            self.people.viewer_id = int(viewer_id)

    def has_tweet(self, entry_id: int) -> bool:
        """Returns whether the entry and its tweet are loaded, or are known not to exist."""
        if entry_id not in self.entries:
            return False
        entry = self.entries[entry_id]
        if entry is None:
            return True
        if entry.tweet_id not in self.entries:
            return False
        return self.entries[entry.tweet_id] is None or entry.tweet_id in self.marks

    def has_quoted(self, tweet: Entry) -> bool:
        return tweet.quote_of is None or tweet.quote_of in self.entries

    def with_polls(self, tweet: Entry) -> list[Entry]:
        """Returns the tweet and the one that it quotes, if they have a poll."""
        return [entry for entry in (tweet, self._find_quoted(tweet)) if entry and entry.poll]

    def depends_on_viewer(self, tweet: Entry) -> bool:
        """Returns whether the tweet or its quoted tweet has a poll, or is restricted."""
        return any(
            entry and (entry.poll or entry.audience) for entry in (tweet, self._find_quoted(tweet))
        )

    def lacking_marks(self, tweet: Entry) -> list[int]:
        """Returns the ids of the tweet and its quoted tweet whose mark or ballot is not loaded."""
        if not (tweet.poll or tweet.quote_of) or self.marks[tweet.tweet_id] == ANONYMOUS:
            return []
        return [
            entry.tweet_id
            for entry in filter(None, (tweet, self._find_quoted(tweet)))
            if entry.tweet_id not in self.marks or (entry.poll and not self._find_ballot(entry))
        ]

    def pairs(self, entry_ids: Sequence[int]) -> Iterator[tuple[int, Entry, Entry]]:
        """Yields the id of each entry that exists, the entry, and the tweet that it shows."""
        for entry_id in entry_ids:
            if (entry := self.entries.get(entry_id)) and (
                tweet := self.entries.get(entry.tweet_id)
            ):
                yield entry_id, entry, tweet

    def user_ids_of(self, entry: Entry, tweet: Entry) -> list[int]:
        """Returns the author, the reposter, and the author of a quoted tweet."""
        user_ids = [tweet.user_id] if entry is tweet else [tweet.user_id, entry.user_id]
        if quoted := self._find_quoted(tweet):
            user_ids.append(quoted.user_id)
        return user_ids

    def mentioned_in(self, tweet: Entry) -> list[int]:
        quoted = self._find_quoted(tweet)
        return find_mentioned(tweet.json + quoted.json if quoted else tweet.json)

    def assemble(self, entry_id: int, entry: Entry, tweet: Entry) -> HydratedTweet:
        """Builds the tweet's JSON. The viewer's own profile may be null during an outage."""
        people = self.people
        mark = MARK_JSON[self.marks[tweet.tweet_id]]
        json = b'%b,"author":%b%b' % (self._with_poll(tweet), people.json_of(tweet.user_id), mark)
        if tweet.quote_of is not None:
            json += b',"quoted":%b' % self._serialize_quoted(tweet)
        if tweet.audience and (ids := tweet.message_recipient_ids) is not None:
            json += b',"recipients":[%b]' % b",".join(filter(None, map(people.users.get, ids)))
        if group_id := tweet.group_id:
            json += b',"group":%b' % orjson.dumps(serialize_group(people.groups.get(group_id)))
        reposter_id = None
        if entry is not tweet:
            reposter_id = entry.user_id
            reposter_json = people.json_of(reposter_id)
            json += b',"entry_id":"%d","reposted_by":%b' % (entry_id, reposter_json)
            if entry.is_private_repost:
                json += b',"private_repost":true'
        is_listed = people.is_listed(entry.user_id)
        return HydratedTweet(
            entry_id,
            tweet.tweet_id,
            people.may_see(
                tweet.audience,
                author_id=tweet.user_id,
                reposter_id=reposter_id,
                is_private_repost=entry.is_private_repost,
            ),
            people.left_out_until(self.user_ids_of(entry, tweet)) if is_listed else math.inf,
            json + b"}",
            people.follows(tweet.user_id),
            is_listed,
            people.filters_words_of(tweet.user_id),
            reposter_id is not None and people.hides_reposts_of(reposter_id),
            people.hides_from_search(tweet.user_id),
            people.is_on_exclusive_list(entry.user_id) and tweet.may_be_on_list,
            group_id,
        )

    def _with_poll(self, tweet: Entry) -> bytes:
        json = strip_gone_mentions(tweet.json, self.people)
        if tweet.poll is None:
            return json + b',"poll":null'
        poll = serialize_poll(tweet.poll, self._find_ballot(tweet) or NO_BALLOT)
        return b'%b,"poll":%b' % (json, orjson.dumps(poll))

    def _find_ballot(self, tweet: Entry) -> Ballot | None:
        """Returns the viewer's ballot if it belongs to the poll's current round.

        The round must be checked because resetting a poll does not invalidate cached ballots.
        """
        ballot = self.ballots.get(tweet.tweet_id)
        return ballot if ballot and tweet.poll and ballot.round == tweet.poll.round else None

    def _find_quoted(self, tweet: Entry) -> Entry | None:
        return None if tweet.quote_of is None else self.entries.get(tweet.quote_of)

    def _serialize_quoted(self, tweet: Entry) -> bytes:
        """Returns the quoted tweet's JSON, without embedding any tweet that it quotes in turn."""
        quoted = self._find_quoted(tweet)
        if quoted is None or not self.people.may_see(quoted.audience, author_id=quoted.user_id):
            return b"null"
        author = self.people.json_of(quoted.user_id)
        # The mark may be missing while the tweets service is down.
        mark = MARK_JSON[self.marks.get(quoted.tweet_id, ANONYMOUS)]
        return b'%b,"author":%b%b}' % (self._with_poll(quoted), author, mark)


@memoize_small(MEMO_SIZE)
def assemble_cached(entry_id: int, row: Row, group: Group | None = None) -> HydratedTweet | None:
    """Assembles a tweet from cached values alone. Returns None if they are not sufficient.

    The result is memoized, because popular tweets repeat many times a second, and most viewers have
    the same relations to their authors. The row of a restricted tweet contains the viewer's id, so
    its result is never shared between viewers.

    A group post also needs its `group`, which the caller has just found readable for the viewer.
    """
    cached = CachedEntry._make(row)
    page = PageData(People(groups={group.id: group} if group else {}))
    page.add(entry_id, cached)
    if cached.author is None or not page.has_tweet(entry_id):
        return None
    known_ids = set(page.people.users)
    if cached.mark != ANONYMOUS:
        known_ids &= page.people.relations.keys()
    for _, entry, tweet in page.pairs([entry_id]):
        if page.people.is_limited(entry.user_id):
            return None  # the result depends on the viewer's id, which is not in the row
        if entry is not tweet and not page.people.may_list_reposts(
            entry.user_id, is_private=entry.is_private_repost
        ):
            return None  # the result depends on whether the viewer is the author or the reposter
        if tweet.group_id and tweet.group_id not in page.people.groups:
            return None
        if page.lacking_marks(tweet) or tweet.message_recipient_ids:
            return None
        if page.has_quoted(tweet) and known_ids.issuperset(page.user_ids_of(entry, tweet)):
            return page.assemble(entry_id, entry, tweet)
    return None
