"""Reads a page of the home feed. `read_page` is the entry point, and has four steps:

1. skeleton: read the ids of the entries (`feed.pages` and `feed.skeletons`).
2. `hydrate`: replace the ids by tweets.
3. `rules`: drop the tweets that the viewer may not see.
4. `present`: return the JSON of the rest.

If the timeline is in order and its tweets are cached, the first two steps take one round trip to
Redis. The last two do no I/O.
"""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from common.http.filtered_pages import Bounds
from common.ids import MAX_ID
from feed import skeletons
from feed.pages import Skeleton, read_skeleton
from hydration.assembly import HydratedTweet
from hydration.filters import apply_filters
from hydration.read import complete, load

# `fill_page` stops at these limits. It then returns a short page, with a cursor for continuing.
MAX_ROUNDS = 10
MAX_ENTRIES_PER_ROUND = 300


class Chunk(NamedTuple):
    """A range of entry ids, together with their hydrated tweets."""

    skeleton: Skeleton
    tweets: list[HydratedTweet]
    num_muted: int  # the number of entries that `hydrate` has removed


@dataclass(slots=True)
class FeedPage:
    count: int = 0  # entries before hydration
    tweets: list[bytes] = field(default_factory=list)  # JSON
    next: int | None = None
    previous: int | None = None


def read_page(
    viewer_id: int, *, limit: int, bounds: Bounds | None = None, offset: int | None = None
) -> FeedPage:
    """Returns the page within `bounds`, the page at `offset`, or the first page.

    A page within bounds is filled up to `limit`. So is the first page if `hydrate` shortens it.
    """
    if bounds is not None:
        read = skeletons.make_reader(viewer_id, bounds)
        return fill_page(lambda id, size: hydrate(read(id, size), viewer_id), bounds, limit=limit)

    skeleton = read_skeleton(viewer_id, offset=offset or 0, limit=limit)
    chunk = hydrate(skeleton, viewer_id)
    if offset is None and chunk.num_muted and skeleton.has_more:
        return read_page(viewer_id, limit=limit, bounds=Bounds(MAX_ID))
    visible_tweets = rules(chunk.tweets, seen_ids=set())
    return FeedPage(len(skeleton.entries), present(visible_tweets), skeleton.cursor)


def hydrate(skeleton: Skeleton, viewer_id: int, *, is_list: bool = False) -> Chunk:
    """Reads the entries' tweets from the cache, and the rest with one call to each service.

    The viewer's muted words remove some tweets, and fold others. Hidden reposts are removed here,
    before `rules` could take their tweets for shown. So are exclusive lists' entries on Home.
    """
    ids = [entry for entry in skeleton.entries if isinstance(entry, int)]
    if skeleton.cached is None:
        tweets = load(ids, viewer_id=viewer_id)
    else:
        tweets = complete(ids, skeleton.cached, viewer_id=viewer_id)
    wanted_tweets = [
        tweet
        for tweet in tweets
        if not tweet.is_hidden_repost and (is_list or not tweet.is_for_list)
    ]
    unmuted_tweets = apply_filters(wanted_tweets, "home", viewer_id=viewer_id)
    return Chunk(skeleton, unmuted_tweets, len(tweets) - len(unmuted_tweets))


def rules(
    hydrated_tweets: Sequence[HydratedTweet], seen_ids: set[int] | None
) -> list[HydratedTweet]:
    """Returns the tweets that the viewer may see and does not mute, under their newest entry only.

    `seen_ids` holds the ids of the page's tweets; the returned tweets are added to it. Without
    it, a tweet is returned under each of its entries.

    A later page shows a tweet again under an older entry: if the newer entry arrived after the
    reader's earlier pages, the reader has not seen the tweet.
    """
    visible_tweets = []
    now = time.time()
    for tweet in hydrated_tweets:
        if not tweet.is_visible or tweet.left_out_until > now:
            continue
        if seen_ids is None:
            visible_tweets.append(tweet)
        elif tweet.tweet_id not in seen_ids:
            seen_ids.add(tweet.tweet_id)
            visible_tweets.append(tweet)
    return visible_tweets


def present(visible_tweets: Sequence[HydratedTweet]) -> list[bytes]:
    return [tweet.json for tweet in visible_tweets]


def fill_page(
    read: Callable[[int, int], Chunk], bounds: Bounds, *, limit: int, shows_once: bool = True
) -> FeedPage:
    """Repeats the steps until the page is full.

    `read` accepts an id, and the number of entries to read after it within the bounds.

    Unlike `common.http.filtered_pages.fill_page`, it reads ids together with their tweets.
    """
    last_id: int | None = MAX_ID if bounds.start is None else bounds.start
    seen_ids: set[int] | None = set() if shows_once else None
    tweets: list[tuple[int, bytes]] = []
    count, read_size = 0, limit
    for _ in range(MAX_ROUNDS):
        assert last_id is not None
        skeleton, hydrated_tweets, _ = read(last_id, read_size)
        visible_tweets = rules(hydrated_tweets, seen_ids)[: limit - len(tweets)]
        tweets += [(tweet.entry_id, tweet.json) for tweet in visible_tweets]
        if not (missing_count := limit - len(tweets)):
            skeleton = skeleton.up_to(visible_tweets[-1].entry_id)
        count += len(skeleton.entries)
        last_id = skeleton.cursor
        if last_id is None or not missing_count:
            break
        # Assume that the rules will remove the same share of the next entries.
        read_size = min(missing_count * count // max(len(tweets), 1) + 1, MAX_ENTRIES_PER_ROUND)
    page = bounds.make_page(tweets, last_id)
    return FeedPage(count, list(page.items), page.next, page.previous)
