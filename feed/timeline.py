"""Reads a feed in four steps: skeleton, hydrate, rules, present. The last two do no I/O.

If the timeline is in order and its tweets are cached, the first two take one round trip to Redis.
"""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import NamedTuple, TypeAlias

from common.http.filling import Bounds
from common.ids import MAX_ID
from feed import older_entries
from feed.pages import Skeleton, read_part
from hydration.assembly import HydratedTweet
from hydration.filters import apply_filters
from hydration.read import complete, load

# A page by cursor is filled up after the rules have removed tweets, in this many rounds at most,
# each of this many entries. A page that is still short has a cursor, too.
ROUNDS = 10
MOST_ENTRIES = 300

Part: TypeAlias = tuple[Skeleton, list[HydratedTweet]]  # entries, and their tweets


@dataclass(slots=True)
class FeedPage:
    count: int = 0  # entries before hydration
    tweets: list[bytes] = field(default_factory=list)  # JSON
    next: int | None = None
    previous: int | None = None


class _Id(NamedTuple):
    key: int


def read_first_page(viewer_id: int, *, limit: int) -> FeedPage:
    """The page at offset 0. If muted words hide some of its tweets, it is filled by cursor."""
    skeleton = read_part(viewer_id, limit=limit)
    found = _load(skeleton, viewer_id)
    unmuted = apply_filters(found, "home", viewer_id=viewer_id)
    if len(unmuted) < len(found) and skeleton.has_more:
        return read_by_cursor(viewer_id, before_id=MAX_ID, limit=limit)
    return FeedPage(len(skeleton.entries), present(rules(unmuted, set())), skeleton.cursor)


def read_by_offset(viewer_id: int, *, offset: int, limit: int) -> FeedPage:
    """The list at these positions. Deleted and hidden tweets make the page shorter."""
    skeleton = read_part(viewer_id, offset=offset, limit=limit)
    kept = rules(hydrate(skeleton, viewer_id), set())
    return FeedPage(len(skeleton.entries), present(kept), skeleton.cursor)


def read_by_cursor(viewer_id: int, *, before_id: int, limit: int) -> FeedPage:
    """The newest tweets below `before_id`. The last page ends with the oldest tweet."""
    return read_between(viewer_id, Bounds(before_id), limit=limit)


def read_between(viewer_id: int, bounds: Bounds, *, limit: int) -> FeedPage:
    if not (bounds.lowest or bounds.is_upwards):  # the ids and their tweets take one round trip
        return fill_page(partial(read_below, viewer_id), bounds, limit=limit)

    probe = older_entries.make_probe(viewer_id)

    def find(key: int | None, asked: int) -> list[_Id]:
        entries = _join_older(viewer_id, key or MAX_ID, asked, probe).entries
        return [_Id(entry) for entry in entries if isinstance(entry, int)]

    def read(key: int, asked: int) -> Part:
        ids = [row.key for row in bounds.apply(find)(key, asked + 1)]
        skeleton = Skeleton(ids[:asked], has_more=len(ids) > asked)
        return skeleton, hydrate(skeleton, viewer_id)

    return fill_page(read, bounds, limit=limit)


def read_below(viewer_id: int, before_id: int, limit: int) -> Part:
    skeleton = skeleton_below(viewer_id, before_id, limit)
    return skeleton, hydrate(skeleton, viewer_id)


def fill_page(read: Callable[[int, int], Part], bounds: Bounds, *, limit: int) -> FeedPage:
    """`read` takes an id, and the number of entries to read after it within the bounds.

    Unlike `common.http.filling.fill_page`, it reads ids together with their tweets.
    """
    last: int | None = MAX_ID if bounds.start is None else bounds.start
    shown: set[int] = set()
    tweets: list[tuple[int, bytes]] = []
    count, asked = 0, limit
    for _ in range(ROUNDS):
        assert last is not None
        skeleton, found = read(last, asked)
        kept = rules(found, shown)[: limit - len(tweets)]
        tweets += [(tweet.entry_id, tweet.json) for tweet in kept]
        if not (missing := limit - len(tweets)):
            skeleton = skeleton.up_to(kept[-1].entry_id)
        count += len(skeleton.entries)
        last = skeleton.cursor
        if last is None or not missing:
            break
        # enough if the rules remove as many as so far
        asked = min(missing * count // max(len(tweets), 1) + 1, MOST_ENTRIES)
    page = bounds.make_page(tweets, last)
    return FeedPage(count, list(page.items), page.next, page.previous)


def skeleton_below(viewer_id: int, before_id: int, limit: int) -> Skeleton:
    """From the list in Redis, and below its floor from the database."""
    return _join_older(viewer_id, before_id, limit, partial(older_entries.entries_below, viewer_id))


def _join_older(
    viewer_id: int, before_id: int, limit: int, read_older: Callable[[int, int], list[int]]
) -> Skeleton:
    part = read_part(viewer_id, before_id=None if before_id == MAX_ID else before_id, limit=limit)
    if len(part.entries) == limit or not part.has_more:
        return part
    floor = part.cursor or before_id
    joined = [*part.entries, *read_older(floor, limit - len(part.entries) + 1)]
    return Skeleton(joined[:limit], len(joined) > limit)


def hydrate(skeleton: Skeleton, viewer_id: int) -> list[HydratedTweet]:
    """The entries' tweets: from the cache, and all others by one call to each service.

    The viewer's muted words leave out some, and fold others.
    """
    return apply_filters(_load(skeleton, viewer_id), "home", viewer_id=viewer_id)


def _load(skeleton: Skeleton, viewer_id: int) -> list[HydratedTweet]:
    ids = [entry for entry in skeleton.entries if isinstance(entry, int)]
    if skeleton.cached is not None:
        return complete(ids, skeleton.cached, viewer_id=viewer_id)
    return load(ids, viewer_id=viewer_id)


def rules(found: Sequence[HydratedTweet], shown: set[int]) -> list[HydratedTweet]:
    """The tweets that the viewer may see and does not mute, each once, under its newest entry.

    `shown` holds the ids of the page's tweets; the returned ones are added to it.

    A later page shows a tweet again under an older entry: if the newer entry arrived after the
    reader's earlier pages, the reader has not seen the tweet.
    """
    kept = []
    now = time.time()
    for tweet in found:
        if tweet.is_visible and tweet.left_out_until <= now and tweet.tweet_id not in shown:
            shown.add(tweet.tweet_id)
            kept.append(tweet)
    return kept


def present(kept: Sequence[HydratedTweet]) -> list[bytes]:
    return [tweet.json for tweet in kept]
