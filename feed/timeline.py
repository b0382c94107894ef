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
from feed.pages import Skeleton, read_skeleton
from hydration.assembly import HydratedTweet
from hydration.filters import apply_filters
from hydration.read import complete, load

# A page by cursor is filled up after the rules have removed tweets, in this many rounds at most,
# each of this many entries. A page that is still short has a cursor, too.
MAX_ROUNDS = 10
MAX_ENTRIES_PER_ROUND = 300

Chunk: TypeAlias = tuple[Skeleton, list[HydratedTweet]]  # entries, and their tweets


@dataclass(slots=True)
class FeedPage:
    count: int = 0  # entries before hydration
    tweets: list[bytes] = field(default_factory=list)  # JSON
    next: int | None = None
    previous: int | None = None


class _Id(NamedTuple):
    key: int


def read_first_page(viewer_id: int, *, limit: int) -> FeedPage:
    """Returns the page at offset 0. If muted words hide some tweets, it is filled by cursor."""
    skeleton = read_skeleton(viewer_id, limit=limit)
    hydrated_tweets = _load(skeleton, viewer_id)
    unmuted_tweets = apply_filters(hydrated_tweets, "home", viewer_id=viewer_id)
    if len(unmuted_tweets) < len(hydrated_tweets) and skeleton.has_more:
        return read_by_cursor(viewer_id, before_id=MAX_ID, limit=limit)
    return FeedPage(len(skeleton.entries), present(rules(unmuted_tweets, set())), skeleton.cursor)


def read_by_offset(viewer_id: int, *, offset: int, limit: int) -> FeedPage:
    """Returns the list at these positions. Deleted and hidden tweets make the page shorter."""
    skeleton = read_skeleton(viewer_id, offset=offset, limit=limit)
    visible_tweets = rules(hydrate(skeleton, viewer_id), set())
    return FeedPage(len(skeleton.entries), present(visible_tweets), skeleton.cursor)


def read_by_cursor(viewer_id: int, *, before_id: int, limit: int) -> FeedPage:
    """Returns the newest tweets below `before_id`. The last page ends with the oldest tweet."""
    return read_between(viewer_id, Bounds(before_id), limit=limit)


def read_between(viewer_id: int, bounds: Bounds, *, limit: int) -> FeedPage:
    if not (bounds.lowest or bounds.is_upwards):  # the ids and their tweets take one round trip
        return fill_page(partial(read_below, viewer_id), bounds, limit=limit)

    probe = older_entries.make_probe(viewer_id)

    def find(key: int | None, read_size: int) -> list[_Id]:
        entries = _join_older(viewer_id, key or MAX_ID, read_size, probe).entries
        return [_Id(entry) for entry in entries if isinstance(entry, int)]

    def read(key: int, read_size: int) -> Chunk:
        ids = [row.key for row in bounds.apply(find)(key, read_size + 1)]
        skeleton = Skeleton(ids[:read_size], has_more=len(ids) > read_size)
        return skeleton, hydrate(skeleton, viewer_id)

    return fill_page(read, bounds, limit=limit)


def read_below(viewer_id: int, before_id: int, limit: int) -> Chunk:
    skeleton = skeleton_below(viewer_id, before_id, limit)
    return skeleton, hydrate(skeleton, viewer_id)


def fill_page(read: Callable[[int, int], Chunk], bounds: Bounds, *, limit: int) -> FeedPage:
    """Reads until the page is full.

    `read` takes an id, and the number of entries to read after it within the bounds.

    Unlike `common.http.filling.fill_page`, it reads ids together with their tweets.
    """
    last_id: int | None = MAX_ID if bounds.start is None else bounds.start
    seen_ids: set[int] = set()
    tweets: list[tuple[int, bytes]] = []
    count, read_size = 0, limit
    for _ in range(MAX_ROUNDS):
        assert last_id is not None
        skeleton, hydrated_tweets = read(last_id, read_size)
        visible_tweets = rules(hydrated_tweets, seen_ids)[: limit - len(tweets)]
        tweets += [(tweet.entry_id, tweet.json) for tweet in visible_tweets]
        if not (missing_count := limit - len(tweets)):
            skeleton = skeleton.up_to(visible_tweets[-1].entry_id)
        count += len(skeleton.entries)
        last_id = skeleton.cursor
        if last_id is None or not missing_count:
            break
        # enough if the rules remove as many as so far
        read_size = min(missing_count * count // max(len(tweets), 1) + 1, MAX_ENTRIES_PER_ROUND)
    page = bounds.make_page(tweets, last_id)
    return FeedPage(count, list(page.items), page.next, page.previous)


def skeleton_below(viewer_id: int, before_id: int, limit: int) -> Skeleton:
    """Reads entries from the list in Redis, and below its floor from the database."""
    return _join_older(viewer_id, before_id, limit, partial(older_entries.entries_below, viewer_id))


def _join_older(
    viewer_id: int, before_id: int, limit: int, read_older: Callable[[int, int], list[int]]
) -> Skeleton:
    skeleton = read_skeleton(
        viewer_id, before_id=None if before_id == MAX_ID else before_id, limit=limit
    )
    if len(skeleton.entries) == limit or not skeleton.has_more:
        return skeleton
    floor = skeleton.cursor or before_id
    entries = [*skeleton.entries, *read_older(floor, limit - len(skeleton.entries) + 1)]
    return Skeleton(entries[:limit], len(entries) > limit)


def hydrate(skeleton: Skeleton, viewer_id: int) -> list[HydratedTweet]:
    """Returns the entries' tweets: from the cache, and all others by one call to each service.

    The viewer's muted words leave out some, and fold others.
    """
    return apply_filters(_load(skeleton, viewer_id), "home", viewer_id=viewer_id)


def _load(skeleton: Skeleton, viewer_id: int) -> list[HydratedTweet]:
    ids = [entry for entry in skeleton.entries if isinstance(entry, int)]
    if skeleton.cached is not None:
        return complete(ids, skeleton.cached, viewer_id=viewer_id)
    return load(ids, viewer_id=viewer_id)


def rules(hydrated_tweets: Sequence[HydratedTweet], seen_ids: set[int]) -> list[HydratedTweet]:
    """Returns the tweets that the viewer may see and does not mute, under their newest entry only.

    `seen_ids` holds the ids of the page's tweets; the returned tweets are added to it.

    A later page shows a tweet again under an older entry: if the newer entry arrived after the
    reader's earlier pages, the reader has not seen the tweet.
    """
    visible_tweets = []
    now = time.time()
    for tweet in hydrated_tweets:
        if tweet.is_visible and tweet.left_out_until <= now and tweet.tweet_id not in seen_ids:
            seen_ids.add(tweet.tweet_id)
            visible_tweets.append(tweet)
    return visible_tweets


def present(visible_tweets: Sequence[HydratedTweet]) -> list[bytes]:
    return [tweet.json for tweet in visible_tweets]
