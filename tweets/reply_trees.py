"""Builds the tree of replies below a tweet. The number of queries grows only with the depth."""

from collections import defaultdict
from collections.abc import Collection, Sequence
from functools import partial
from itertools import chain, zip_longest
from typing import Literal

import orjson

from common.errors import no_such
from common.http.pagination import format_cursor
from hydration.assembly import HydratedTweet
from hydration.filters import apply_filters
from hydration.shapes import Json
from tweets.chat_context import add_messages
from tweets.pages import read_entries, read_page
from tweets.selectors import listings, reply_trees, reveal_blocked_messages
from tweets.selectors.listings import ListedEntry
from tweets.selectors.reply_trees import Gaps, Reply
from tweets.selectors.threads import MAX_ANCESTORS, ThreadPosition

Sort = Literal["oldest", "newest", "top"]

# Nested replies are added until the page has this many tweets. Even if the direct replies fill the
# page, there is room for `_MIN_NESTED_REPLIES` nested replies.
_TARGET_PAGE_SIZE = 24
_MIN_NESTED_REPLIES = 10
_MAX_MORE_COUNT = 1000
MAX_DESCENDANTS = 500
# That many of the largest tweets would not fit into a gRPC response.
MAX_DESCENDANT_BYTES = 16 * 1024 * 1024


def read_conversation(
    tweet: ThreadPosition,
    *,
    viewer_id: int | None,
    depth: int,
    sort: Sort,
    cursor: str | None,
    limit: int,
) -> Json:
    """Returns a tweet with its ancestors and a page of its replies, nested `depth` levels deep.

    Raises `NotFound` if the viewer may not see the tweet.
    """
    ancestors = reply_trees.find_ancestors_with_gaps(tweet)
    top_tweets = _serialize_with_ancestors(
        tweet, read_entries([tweet.entry_id, *ancestors.ids], viewer_id), viewer_id
    )

    gaps = reply_trees.find_gaps(tweet)
    post_ids = reply_trees.find_thread_posts(tweet, gaps)
    find = partial(find_replies, gaps.add_to([tweet.id]), sort=sort, without=post_ids)
    page = read_page(find, viewer_id=viewer_id, context="threads", cursor=cursor, limit=limit)

    tree = _Tree(tweet.id, gaps, viewer_id)
    level = tree.add_thread_posts(post_ids) if cursor is None else []
    level += [tree.add(orjson.loads(json)) for json in page.items]
    capacity = max(_TARGET_PAGE_SIZE - len(page.items), _MIN_NESTED_REPLIES)
    for _ in range(depth - 1):
        level = tree.add_replies(level, capacity)
        capacity -= len(level)
    tree.count_more()
    return {
        "tweet": top_tweets[tweet.id],
        "ancestors": [top_tweets.get(id) for id in ancestors.ids],
        "ancestors_more": ancestors.has_more,
        "replies": tree.replies,
        "more": 0 if page.next is None else len(find(page.next, _MAX_MORE_COUNT)),
        "next": format_cursor(page.next),
    }


def read_context(tweet: ThreadPosition, *, viewer_id: int | None) -> Json:
    """Returns the visible ancestors, and the descendants as one list.

    The author's continuations come first, and the other replies follow depth first. As in
    `read_conversation`, a reply that the viewer may not see hides its branch. A direct message also
    gets the messages of its chat, and both of its lists are in the order of time.

    Apps cannot page through ancestors, so a member gets as many of them as of descendants.
    """
    max_ancestors = MAX_DESCENDANTS if viewer_id else MAX_ANCESTORS
    ancestor_ids = reply_trees.find_ancestors_with_gaps(tweet, max_ancestors).ids
    gaps = reply_trees.find_gaps(tweet)
    top_ids = [tweet.entry_id, *ancestor_ids]
    entries = read_entries([*top_ids, *_find_descendants(tweet, gaps)], viewer_id)
    top = [entry for entry in entries if entry.entry_id in top_ids]
    top_tweets = _serialize_with_ancestors(tweet, top, viewer_id)
    replies = _keep_visible(entries[len(top) :], viewer_id, may_hide=True)

    own_json = top_tweets[tweet.id]
    ancestors = [top_tweets[id] for id in ancestor_ids if id in top_tweets]
    descendants = _in_reading_order(tweet, replies, gaps)
    if viewer_id and own_json.get("conversation_id"):
        earlier, later = add_messages(
            own_json, ancestors, descendants, viewer_id=viewer_id, limit=MAX_DESCENDANTS
        )
        ancestors = sorted(_cut(earlier), key=_id_of)
        descendants = sorted(_cut(later), key=_id_of)
    else:
        ancestors = _cut(ancestors[::-1])[::-1]
        descendants = _cut(descendants)
    return {"ancestors": ancestors, "descendants": descendants, "is_remote": "url" in own_json}


def _find_descendants(tweet: ThreadPosition, gaps: Gaps) -> list[int]:
    """Returns their ids, oldest first. Other replies do not crowd out the continuations."""
    ids = {row.id for row in reply_trees.list_descendants(tweet.id, gaps, limit=MAX_DESCENDANTS)}
    if len(ids) == MAX_DESCENDANTS:
        ids.update(reply_trees.find_thread_posts(tweet, gaps))
    return sorted(ids)


def _in_reading_order(tweet: ThreadPosition, replies: dict[int, Json], gaps: Gaps) -> list[Json]:
    """Returns the author's continuations, and then the other replies, both depth first."""
    children: defaultdict[int, list[int]] = defaultdict(list)
    for id, reply in replies.items():
        children[gaps.skip(int(reply["parent_id"] or 0))].append(id)

    continuations: list[Json] = []
    others: list[Json] = []
    stack = [(id, True) for id in reversed(children[tweet.id])]
    while stack:
        id, is_below_author = stack.pop()
        is_continuation = is_below_author and int(replies[id]["user_id"]) == tweet.user_id
        (continuations if is_continuation else others).append(replies[id])
        stack += ((child_id, is_continuation) for child_id in reversed(children[id]))
    return continuations + others


def _cut(tweets: list[Json]) -> list[Json]:
    """Ends the list at `MAX_DESCENDANTS`, or earlier if it reaches `MAX_DESCENDANT_BYTES`."""
    free_bytes = MAX_DESCENDANT_BYTES
    for count, tweet in enumerate(tweets):
        if count == MAX_DESCENDANTS or free_bytes <= 0:
            return tweets[:count]
        free_bytes -= len(orjson.dumps(tweet))
    return tweets


def _id_of(tweet: Json) -> int:
    return int(tweet["id"])


def _serialize_with_ancestors(
    tweet: ThreadPosition, entries: list[HydratedTweet], viewer_id: int | None
) -> dict[int, Json]:
    """Returns the JSON of the tweet and its visible ancestors, by id.

    Raises `NotFound` if the viewer may not see the tweet.
    """
    top_tweets = _keep_visible(
        reveal_blocked_messages(entries, viewer_id), viewer_id, may_hide=False
    )
    if tweet.id not in top_tweets:
        raise no_such("tweet")
    return top_tweets


def find_replies(
    parent_ids: Collection[int],
    key: int | None,
    limit: int,
    *,
    sort: Sort,
    without: Collection[int] = (),
) -> list[ListedEntry]:
    fetch_limit = limit + len(without)
    if sort == "top":
        rows = listings.top_replies_to(parent_ids, key, fetch_limit)
    else:
        replies = reply_trees.list_replies(
            parent_ids, per_parent=fetch_limit, key=key, newest_first=sort == "newest"
        )
        rows = [ListedEntry(reply.id, reply.id) for reply in replies]
    return [row for row in rows if row.entry_id not in without][:limit]


def _read_visible(
    entry_ids: Sequence[int], viewer_id: int | None, *, may_hide: bool = False
) -> dict[int, Json]:
    return _keep_visible(read_entries(entry_ids, viewer_id), viewer_id, may_hide=may_hide)


def _keep_visible(
    entries: list[HydratedTweet], viewer_id: int | None, *, may_hide: bool
) -> dict[int, Json]:
    """Returns the tweets that the viewer may see, by id, in the given order.

    With `may_hide`, muted words can hide a tweet. Otherwise they only fold it behind a warning,
    which is used for the tweets without which the thread would be unreadable.
    """
    entries = apply_filters(entries, "threads", viewer_id=viewer_id, may_hide=may_hide)
    return {tweet.tweet_id: orjson.loads(tweet.json) for tweet in entries if tweet.is_visible}


class _Tree:
    """The replies below a tweet. A reply that the viewer may not see hides its branch."""

    def __init__(self, tweet_id: int, gaps: Gaps, viewer_id: int | None) -> None:
        self.replies: list[Json] = []
        self._gaps = gaps
        self._viewer_id = viewer_id
        self._children = {tweet_id: self.replies}
        self._replies_by_id: dict[int, Json] = {}
        self._hidden: list[Reply] = []

    def add(self, reply: Json) -> int:
        id = int(reply["id"])
        self._children[self._parent_id_of(reply)].append(reply)
        self._children[id] = reply["replies"] = []
        self._replies_by_id[id] = reply
        return id

    def add_thread_posts(self, post_ids: Sequence[int]) -> list[int]:
        """Adds the further posts of the author's thread.

        Returns the last post in reading order, if any, because showing the replies to any earlier
        post would interrupt the thread.
        """
        for post in _read_visible(post_ids, self._viewer_id).values():
            if self._parent_id_of(post) in self._children:
                self.add(post)
        last, children = [], self.replies
        while children:
            last, children = [int(children[-1]["id"])], children[-1]["replies"]
        return last

    def add_replies(self, parent_ids: Sequence[int], capacity: int) -> list[int]:
        """Adds the oldest replies. Parents take turns, so that no parent uses all the capacity."""
        fetch_limit = 2 * capacity  # some may be hidden
        by_parent: dict[int, list[Reply]] = {id: [] for id in parent_ids}
        for row in reply_trees.list_replies(self._gaps.add_to(parent_ids), per_parent=fetch_limit):
            by_parent[self._gaps.skip(row.parent_id)].append(row)
        rows = [row for row in chain(*zip_longest(*by_parent.values())) if row][:fetch_limit]
        visible_replies = _read_visible([row.id for row in rows], self._viewer_id, may_hide=True)
        self._hidden += [row for row in rows if row.id not in visible_replies]
        return [self.add(reply) for reply in list(visible_replies.values())[:capacity]]

    def count_more(self) -> None:
        """Sets each reply's `more` to the number of its replies that are not in the tree.

        `num_replies` is corrected for hidden replies, and for the replies below deleted replies.
        """
        corrections: defaultdict[int, int] = defaultdict(int)
        gap_ids = set(self._gaps.add_to(self._replies_by_id)).difference(self._replies_by_id)
        for row in reply_trees.list_replies(gap_ids, per_parent=reply_trees.MAX_CONTINUED_POSTS):
            corrections[self._gaps.skip(row.parent_id)] += 1
        for row in self._hidden:
            corrections[self._gaps.skip(row.parent_id)] -= 1
        for id, reply in self._replies_by_id.items():
            reply["more"] = max(reply["num_replies"] + corrections[id] - len(reply["replies"]), 0)

    def _parent_id_of(self, reply: Json) -> int:
        return self._gaps.skip(int(reply["parent_id"]))
