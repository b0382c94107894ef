"""Reads a feed as conversations: each reply with the tweets that it replies to.

The tweets of a page that reply to each other form one conversation, which is placed at its newest
entry. A page can therefore show an older tweet before the feed reaches that tweet's own entry. The
cursor contains the ids of such tweets, so that later pages skip them.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from feed import skeletons
from feed.reading_order import Conversation, arrange
from feed.timeline import MAX_ENTRIES_PER_ROUND, MAX_ROUNDS, Chunk, hydrate
from hydration.assembly import HydratedTweet
from hydration.filters import apply_filters
from hydration.messages import is_message
from hydration.read import load
from hydration.replies import continues_thread, find_reply, is_in_timelines, is_unrelated_reply

# A cursor contains at most this many tweet ids. That is 2 kB, half of gunicorn's limit for the
# request line.
MAX_CURSOR_IDS = 100
# A page ends early at this many tweets, so that a huge conversation cannot make it unbounded.
_MAX_TWEETS = 300
# A page spends at most this many reads on earlier posts. Each read loads one more level of parents
# for all threads.
_MAX_ANCESTOR_READS = 25


class Cursor(NamedTuple):
    before_id: int
    shown_ids: Sequence[int]  # older tweets that earlier pages have already shown

    @classmethod
    def parse(cls, text: str) -> Cursor:
        """Parses a text that `FeedQuery` validated."""
        before_id, *shown_ids = map(int, text.split("."))
        return cls(before_id, shown_ids)

    def __str__(self) -> str:
        return ".".join(map(str, [self.before_id, *self.shown_ids]))


@dataclass(frozen=True, slots=True)
class ConversationsPage:
    count: int  # entries before hydration
    conversations: list[Conversation]
    next: Cursor | None


def read_conversations(viewer_id: int, *, cursor: Cursor, limit: int) -> ConversationsPage:
    """Returns the newest `limit` conversations of the viewer's feed below the cursor."""

    def read(before_id: int, size: int) -> Chunk:
        return hydrate(skeletons.read_below(viewer_id, before_id, size), viewer_id)

    return fill_conversations(read, viewer_id, cursor=cursor, limit=limit)


def fill_conversations(
    read: Callable[[int, int], Chunk],
    viewer_id: int,
    *,
    cursor: Cursor,
    limit: int,
    member_ids: Collection[int] = (),
    keeps_all_replies: bool = False,
) -> ConversationsPage:
    """Fills a page with conversations. `read` works as in `fill_page`.

    Replies to users whom the viewer does not follow are normally left out. For a list's feed,
    replies to its `member_ids` are kept. `keeps_all_replies` keeps those to any visible tweet.
    """
    page = _Page(viewer_id, cursor.shown_ids, limit, None if keeps_all_replies else member_ids)
    before_id: int | None = cursor.before_id
    count = 0
    read_size = limit + limit // 2  # usually enough for one round
    for _ in range(MAX_ROUNDS):
        assert before_id is not None
        skeleton, tweets, _ = read(before_id, read_size)
        if refused_id := page.fill(tweets):
            count += skeleton.entries.index(refused_id)
            before_id = refused_id + 1
            break
        count += len(skeleton.entries)
        before_id = skeleton.cursor
        if before_id is None or page.size == limit:
            break
        read_size = min(count, MAX_ENTRIES_PER_ROUND)
    next_cursor = None if before_id is None else page.cursor_at(before_id)
    return ConversationsPage(count, arrange(page.tweets), next_cursor)


def _is_shown(tweet: HydratedTweet) -> bool:
    return is_in_timelines(tweet) and not is_message(tweet)


class _Page:
    """Collects the tweets of a page."""

    def __init__(
        self,
        viewer_id: int,
        shown_ids: Collection[int],
        limit: int,
        member_ids: Collection[int] | None,
    ) -> None:
        self._viewer_id = viewer_id
        self._member_ids = None if member_ids is None else set(member_ids)  # None is everybody
        self._shown_ids = set(shown_ids)
        self._limit = limit
        # By entry id. None means that the tweet is hidden or deleted.
        self._loaded_tweets: dict[int, HydratedTweet | None] = {}
        self._ancestor_reads = 0
        self.tweets: dict[int, HydratedTweet] = {}  # by id
        # Maps the first tweet of each conversation to the id of its parent, which may be added
        # later.
        self._roots: dict[int, int | None] = {}

    @property
    def size(self) -> int:
        """The number of conversations."""
        return len(self._roots)

    def fill(self, tweets: Sequence[HydratedTweet]) -> int | None:
        """Adds the entries, newest first. Returns the id of the first entry that does not fit."""
        entries = [
            tweet for tweet in tweets if _is_shown(tweet) and tweet.tweet_id not in self._shown_ids
        ]
        self._loaded_tweets.update({tweet.entry_id: tweet for tweet in entries})
        self._read_parents(entries)
        entries = [tweet for tweet in entries if not self._is_unrelated_reply(tweet)]
        self._read_threads(entries)
        for entry in entries:
            if not self._add(self._with_context(entry)):
                return entry.entry_id
        return None

    def cursor_at(self, before_id: int) -> Cursor:
        """Returns the cursor for the next page.

        It only needs to list the shown tweets below `before_id`. A newer tweet cannot reappear,
        because its replies and reposts are even newer.
        """
        older_ids = [id for id in (*self._shown_ids, *self.tweets) if id < before_id]
        return Cursor(before_id, sorted(older_ids, reverse=True)[:MAX_CURSOR_IDS])

    def _is_unrelated_reply(self, tweet: HydratedTweet) -> bool:
        reply, parent = find_reply(tweet), self._find_parent(tweet)
        if (
            reply
            and parent
            and (self._member_ids is None or reply.parent_user_id in self._member_ids)
        ):
            return False
        return is_unrelated_reply(tweet, parent, viewer_id=self._viewer_id)

    def _add(self, chain: Sequence[HydratedTweet]) -> bool:
        """Adds a chain of tweets, each a reply to the next. Returns whether there was room."""
        new_tweets = {tweet.tweet_id: tweet for tweet in chain if tweet.tweet_id not in self.tweets}
        roots = {id: parent for id, parent in self._roots.items() if parent not in new_tweets}
        reply = find_reply(chain[-1])
        parent_id = reply.parent_id if reply else None
        if parent_id not in self.tweets:
            roots[chain[-1].tweet_id] = parent_id
        if len(roots) > self._limit or len(self.tweets) >= _MAX_TWEETS:
            return False
        self._roots = roots
        self.tweets |= new_tweets
        return True

    def _with_context(self, entry: HydratedTweet) -> list[HydratedTweet]:
        """Returns the entry, its parent, and the earlier posts of the parent's thread."""
        chain = [entry]
        while (parent := self._find_parent(chain[-1])) and parent.tweet_id not in self._shown_ids:
            chain.append(parent)
            if not continues_thread(parent) or len(chain) == _MAX_TWEETS:
                break
        return chain

    def _find_parent(self, tweet: HydratedTweet) -> HydratedTweet | None:
        reply = find_reply(tweet)
        return self._loaded_tweets.get(reply.parent_id) if reply else None

    def _read_threads(self, entries: Sequence[HydratedTweet]) -> None:
        top_tweets = {tweet for tweet in entries if find_reply(tweet)}
        while top_tweets and self._ancestor_reads < _MAX_ANCESTOR_READS:
            top_tweets = set(
                filter(continues_thread, (self._with_context(tweet)[-1] for tweet in top_tweets))
            )
            if not self._read_parents(top_tweets):
                return
            self._ancestor_reads += 1

    def _read_parents(self, tweets: Collection[HydratedTweet]) -> bool:
        """Loads the tweets' parents. Returns whether any parent was not loaded before."""
        ids = {
            reply.parent_id for reply in map(find_reply, tweets) if reply
        } - self._loaded_tweets.keys()
        self._loaded_tweets.update(dict.fromkeys(ids))
        parents = load(list(ids), viewer_id=self._viewer_id)
        parents = apply_filters(parents, "home", viewer_id=self._viewer_id)
        self._loaded_tweets.update({tweet.entry_id: tweet for tweet in parents if _is_shown(tweet)})
        return bool(ids)
