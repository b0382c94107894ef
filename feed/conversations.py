"""Reads a feed as conversations: each reply with the tweets that it replies to.

The tweets of a page that reply to each other form one conversation, which is placed at its newest
entry. A page can therefore show an older tweet before the feed reaches that tweet's own entry. The
cursor contains the ids of such tweets, so that later pages skip them.

A page has only the newest few replies of a *crowded* conversation: see `feed.reply_limits`.
"""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from feed import skeletons
from feed.pages import Skeleton
from feed.reading_order import Conversation, arrange, join
from feed.reply_limits import ReplyLimit
from feed.timeline import MAX_ENTRIES_PER_ROUND, MAX_ROUNDS, Chunk, hydrate
from hydration.assembly import HydratedTweet
from hydration.filters import apply_filters
from hydration.messages import is_message
from hydration.read import load
from hydration.replies import continues_thread, find_reply, is_in_timelines, is_unrelated_reply

# A cursor contains at most this many tweet ids. That is 2 kB, half of gunicorn's limit for the
# request line.
MAX_CURSOR_IDS = 100
# A page ends early at this many tweets, so that a huge thread cannot make it unbounded.
_MAX_TWEETS = 300
# A page spends at most this many reads on earlier posts. Each read loads one more level of parents
# for all threads.
_MAX_ANCESTOR_READS = 25


class EntryRange(NamedTuple):
    """The ids of some entries, and the function that hydrates all or some of them."""

    skeleton: Skeleton
    hydrate: Callable[[Skeleton], Chunk]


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

    def read(before_id: int, size: int) -> EntryRange:
        skeleton = skeletons.read_below(viewer_id, before_id, size)
        return EntryRange(skeleton, partial(hydrate, viewer_id=viewer_id))

    return fill_conversations(read, viewer_id, cursor=cursor, limit=limit)


def fill_conversations(
    read: Callable[[int, int], EntryRange],
    viewer_id: int,
    *,
    cursor: Cursor,
    limit: int,
    member_ids: Collection[int] = (),
    keeps_all_replies: bool = False,
) -> ConversationsPage:
    """Fills a page with conversations. `read` returns a number of entries below an id.

    Replies to users whom the viewer does not follow are normally left out. For a list's feed,
    replies to its `member_ids` are kept. `keeps_all_replies` keeps those to any visible tweet.
    """
    page = _Page(viewer_id, cursor.shown_ids, limit, None if keeps_all_replies else member_ids)
    before_id: int | None = cursor.before_id
    count = 0
    read_size = usual_size = limit + limit // 2  # usually enough for one round
    for _ in range(MAX_ROUNDS):
        assert before_id is not None
        skeleton, hydrate_entries = read(before_id, read_size)
        wanted = skeleton
        if page.replies.crowded_ids:
            ids = page.replies.drop_crowded([id for id in skeleton.entries if isinstance(id, int)])
            wanted = Skeleton(ids[:usual_size], has_more=False)
            if len(ids) > usual_size:
                skeleton = skeleton.up_to(ids[usual_size - 1])
        if refused_id := page.fill(hydrate_entries(wanted).tweets):
            count += skeleton.entries.index(refused_id)
            before_id = refused_id + 1
            break
        count += len(skeleton.entries)
        before_id = skeleton.cursor
        if before_id is None or page.size == limit:
            break
        read_size = MAX_ENTRIES_PER_ROUND
        if not page.replies.crowded_ids:
            read_size = min(count, read_size)
    next_cursor = None if before_id is None else page.cursor_at(before_id)
    return ConversationsPage(count, page.arrange(), next_cursor)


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
        self._tops: dict[int, int | None] = {}
        self.replies = ReplyLimit()

    @property
    def size(self) -> int:
        """The number of conversations."""
        return self._count_conversations(self._tops, self.tweets)

    def fill(self, tweets: Sequence[HydratedTweet]) -> int | None:
        """Adds the entries, newest first. Returns the id of the first entry that does not fit."""
        entries = [
            tweet for tweet in tweets if _is_shown(tweet) and tweet.tweet_id not in self._shown_ids
        ]
        self._loaded_tweets.update({tweet.entry_id: tweet for tweet in entries})
        self._read_parents(entries)
        entries = [tweet for tweet in entries if not self._is_unrelated_reply(tweet)]
        self._read_threads(entries)
        chains = list(map(self._with_context, entries))
        self.replies.note([tweet for chain in chains for tweet in chain])
        refused_id = next((chain[0].entry_id for chain in chains if not self._add(chain)), None)
        self._add_roots()
        return refused_id

    def arrange(self) -> list[Conversation]:
        """Returns the conversations. The branches of a crowded one are joined."""
        groups: dict[int, list[Conversation]] = {}
        for conversation in arrange(self.tweets):
            groups.setdefault(self._group_of(conversation.tweets[0]), []).append(conversation)
        return [
            join(group, id if self._loaded_tweets.get(id) else None)
            if id in self.replies.crowded_ids
            else group[0]
            for id, group in groups.items()
        ]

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
        if not self.replies.admit(chain[0], new_tweets.values()):
            return True
        tops = {id: parent for id, parent in self._tops.items() if parent not in new_tweets}
        reply = find_reply(chain[-1])
        parent_id = reply.parent_id if reply else None
        if parent_id not in self.tweets:
            tops[chain[-1].tweet_id] = parent_id
        tweets = self.tweets | new_tweets
        if self._count_conversations(tops, tweets) > self._limit or len(self.tweets) >= _MAX_TWEETS:
            return False
        self._tops, self.tweets = tops, tweets
        self.replies.count(new_tweets.values())
        return True

    def _add_roots(self) -> None:
        """Adds the first tweet of each crowded conversation, unless an earlier page had it."""
        self._read(self.replies.crowded_ids)
        for id in self.replies.crowded_ids - self._shown_ids:
            if root := self._loaded_tweets[id]:
                self._add([root])

    def _count_conversations(self, tops: Collection[int], tweets: dict[int, HydratedTweet]) -> int:
        if not self.replies.crowded_ids:
            return len(tops)
        return len({self._group_of(tweets[id]) for id in tops})

    def _group_of(self, top: HydratedTweet) -> int:
        root_id = self.replies.root_of(top)
        return root_id if root_id in self.replies.crowded_ids else top.tweet_id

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
        return self._read({reply.parent_id for reply in map(find_reply, tweets) if reply})

    def _read(self, tweet_ids: set[int]) -> bool:
        ids = tweet_ids - self._loaded_tweets.keys()
        self._loaded_tweets.update(dict.fromkeys(ids))
        tweets = load(list(ids), viewer_id=self._viewer_id)
        tweets = apply_filters(tweets, "home", viewer_id=self._viewer_id)
        self._loaded_tweets.update({tweet.entry_id: tweet for tweet in tweets if _is_shown(tweet)})
        return bool(ids)
