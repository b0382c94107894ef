"""A tweet with the replies to its replies. The number of queries grows with the depth alone."""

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
from tweets.pages import read_entries, read_page
from tweets.selectors import conversations, listings, reveal_kept
from tweets.selectors.conversations import Gaps, Reply
from tweets.selectors.listings import Listed
from tweets.selectors.threads import Place

Sort = Literal["oldest", "newest", "top"]

# Deeper replies fill a page up to this many tweets. A page that is full gets some, too.
_FULL = 24
_LEAST_DEEPER = 10
_MOST_COUNTED = 1000
MAX_DESCENDANTS = 500


def read_conversation(
    tweet: Place, *, viewer_id: int | None, depth: int, sort: Sort, cursor: str | None, limit: int
) -> Json:
    """Raises `NotFound` if the viewer may not see the tweet."""
    ancestors = conversations.find_ancestors_with_gaps(tweet)
    shown = _show_top(tweet, read_entries([tweet.entry_id, *ancestors.ids], viewer_id), viewer_id)

    gaps = conversations.find_gaps(tweet)
    part_ids = conversations.find_parts(tweet, gaps)
    find = partial(find_replies, gaps.add_to([tweet.id]), sort=sort, without=part_ids)
    page = read_page(find, viewer_id=viewer_id, context="threads", cursor=cursor, limit=limit)

    tree = _Tree(tweet.id, gaps, viewer_id)
    level = tree.add_parts(part_ids) if cursor is None else []
    level += [tree.add(orjson.loads(json)) for json in page.items]
    room = max(_FULL - len(page.items), _LEAST_DEEPER)
    for _ in range(depth - 1):
        level = tree.add_replies(level, room)
        room -= len(level)
    tree.count_more()
    return {
        "tweet": shown[tweet.id],
        "ancestors": [shown.get(id) for id in ancestors.ids],
        "ancestors_more": ancestors.has_more,
        "replies": tree.replies,
        "more": 0 if page.next is None else len(find(page.next, _MOST_COUNTED)),
        "next": format_cursor(page.next),
    }


def read_context(tweet: Place, *, viewer_id: int | None) -> Json:
    """The visible ancestors, and the descendants as one list, depth first.

    As in `read_conversation`, a reply that the viewer may not see hides its branch.
    """
    ancestors = conversations.find_ancestors_with_gaps(tweet)
    gaps = conversations.find_gaps(tweet)
    replies = conversations.list_descendants(tweet.id, gaps, limit=MAX_DESCENDANTS)
    top_ids = [tweet.entry_id, *ancestors.ids]
    found = read_entries([*top_ids, *(reply.id for reply in replies)], viewer_id)
    top = [entry for entry in found if entry.entry_id in top_ids]
    shown = _show_top(tweet, top, viewer_id)
    visible = _keep_visible(found[len(top) :], viewer_id, may_hide=True)

    below: defaultdict[int, list[int]] = defaultdict(list)
    for reply in replies:
        if reply.id in visible:
            below[gaps.skip(reply.parent_id)].append(reply.id)

    descendants, waiting = [], below[tweet.id][::-1]
    while waiting:
        descendants.append(visible[id := waiting.pop()])
        waiting += reversed(below[id])
    return {
        "ancestors": [shown[id] for id in ancestors.ids if id in shown],
        "descendants": descendants,
    }


def _show_top(tweet: Place, found: list[HydratedTweet], viewer_id: int | None) -> dict[int, Json]:
    """Keeps the tweet and its visible ancestors. Raises `NotFound` unless the tweet is visible."""
    shown = _keep_visible(reveal_kept(found, viewer_id), viewer_id, may_hide=False)
    if tweet.id not in shown:
        raise no_such("tweet")
    return shown


def find_replies(
    parent_ids: Collection[int],
    key: int | None,
    limit: int,
    *,
    sort: Sort,
    without: Collection[int] = (),
) -> list[Listed]:
    asked = limit + len(without)
    if sort == "top":
        rows = listings.top_replies_to(parent_ids, key, asked)
    else:
        replies = conversations.list_replies(
            parent_ids, each=asked, key=key, newest_first=sort == "newest"
        )
        rows = [Listed(reply.id, reply.id) for reply in replies]
    return [row for row in rows if row.entry_id not in without][:limit]


def _read(
    entry_ids: Sequence[int], viewer_id: int | None, *, may_hide: bool = False
) -> dict[int, Json]:
    return _keep_visible(read_entries(entry_ids, viewer_id), viewer_id, may_hide=may_hide)


def _keep_visible(
    found: list[HydratedTweet], viewer_id: int | None, *, may_hide: bool
) -> dict[int, Json]:
    """The tweets that the viewer may see, by id, in the given order.

    Muted words hide only others' replies: a thread can't be read without the rest, which they fold.
    """
    found = apply_filters(found, "threads", viewer_id=viewer_id, may_hide=may_hide)
    return {tweet.tweet_id: orjson.loads(tweet.json) for tweet in found if tweet.is_visible}


class _Tree:
    """The replies below a tweet. A reply that the viewer may not see hides its branch."""

    def __init__(self, tweet_id: int, gaps: Gaps, viewer_id: int | None) -> None:
        self.replies: list[Json] = []
        self._gaps = gaps
        self._viewer_id = viewer_id
        self._below = {tweet_id: self.replies}
        self._shown: dict[int, Json] = {}
        self._hidden: list[Reply] = []

    def add(self, reply: Json) -> int:
        id = int(reply["id"])
        self._below[self._above(reply)].append(reply)
        self._below[id] = reply["replies"] = []
        self._shown[id] = reply
        return id

    def add_parts(self, part_ids: Sequence[int]) -> list[int]:
        """Returns the last part in reading order, if any: its replies interrupt no other part."""
        for part in _read(part_ids, self._viewer_id).values():
            if self._above(part) in self._below:
                self.add(part)
        last, below = [], self.replies
        while below:
            last, below = [int(below[-1]["id"])], below[-1]["replies"]
        return last

    def add_replies(self, parent_ids: Sequence[int], room: int) -> list[int]:
        """Adds the oldest replies. Parents take turns, so that one cannot use all the room."""
        asked = 2 * room  # some may be hidden
        by_parent: dict[int, list[Reply]] = {id: [] for id in parent_ids}
        for row in conversations.list_replies(self._gaps.add_to(parent_ids), each=asked):
            by_parent[self._gaps.skip(row.parent_id)].append(row)
        rows = [row for row in chain(*zip_longest(*by_parent.values())) if row][:asked]
        visible = _read([row.id for row in rows], self._viewer_id, may_hide=True)
        self._hidden += [row for row in rows if row.id not in visible]
        return [self.add(reply) for reply in list(visible.values())[:room]]

    def count_more(self) -> None:
        """Sets each reply's `more`. `num_replies` lacks the replies below gaps."""
        others: defaultdict[int, int] = defaultdict(int)
        gap_ids = set(self._gaps.add_to(self._shown)).difference(self._shown)
        for row in conversations.list_replies(gap_ids, each=conversations.MAX_PARTS):
            others[self._gaps.skip(row.parent_id)] += 1
        for row in self._hidden:
            others[self._gaps.skip(row.parent_id)] -= 1
        for id, reply in self._shown.items():
            reply["more"] = max(reply["num_replies"] + others[id] - len(reply["replies"]), 0)

    def _above(self, reply: Json) -> int:
        return self._gaps.skip(int(reply["parent_id"]))
