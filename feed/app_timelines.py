"""Reads the home feed and the feeds of lists for third-party apps.

Apps keep every page that they have loaded. So these pages leave out `feed.repeats`, and keep the
earlier entry of a tweet, where the site's own API keeps the newest entry of each page.
"""

from collections.abc import Callable
from functools import partial

from common.http.filtered_pages import Bounds
from feed import people_lists, skeletons
from feed.repeats import DISTANCE, MAX_EARLIER_ENTRIES, index_shown, judge
from feed.timeline import Chunk, FeedPage, fill_page, hydrate
from grpc_services.clients import lists

_MakeReader = Callable[[Bounds], Callable[[int, int], Chunk]]


def read_home(viewer_id: int, *, bounds: Bounds, limit: int) -> FeedPage:
    def make_reader(bounds: Bounds) -> Callable[[int, int], Chunk]:
        read = skeletons.make_reader(viewer_id, bounds)
        return lambda id, size: hydrate(read(id, size), viewer_id)

    return _read(make_reader, bounds, limit)


def read_list(list_id: int, *, viewer_id: int, bounds: Bounds, limit: int) -> FeedPage:
    """Raises `NotFound` unless the viewer owns the list."""
    member_ids = lists.get_member_ids(list_id=list_id, user_id=viewer_id)
    read = partial(people_lists.read_chunk, viewer_id, member_ids)
    return _read(lambda bounds: partial(read, bounds), bounds, limit)


def _read(make_reader: _MakeReader, bounds: Bounds, limit: int) -> FeedPage:
    read, read_below = make_reader(bounds), make_reader(Bounds())
    return fill_page(
        lambda id, size: _drop_repeats(read(id, size), read_below),
        bounds,
        limit=limit,
        shows_once=False,
    )


def _drop_repeats(chunk: Chunk, read_below: Callable[[int, int], Chunk]) -> Chunk:
    """Removes the repeats. It reads earlier entries only while a repost depends on them."""
    entry_ids, tweet_ids = _ids_of(chunk), index_shown(chunk.tweets)
    repost_ids = {id for id, tweet_id in tweet_ids.items() if id != tweet_id}
    if not repost_ids:
        return chunk
    verdict = judge(entry_ids, tweet_ids, has_earlier=True)
    for _ in range(MAX_EARLIER_ENTRIES // DISTANCE):
        if repost_ids.isdisjoint(verdict.undecided_ids):
            break
        earlier = read_below(min(entry_ids), DISTANCE)
        entry_ids += _ids_of(earlier)
        tweet_ids |= index_shown(earlier.tweets)
        verdict = judge(entry_ids, tweet_ids, has_earlier=earlier.skeleton.has_more)
    return chunk._replace(
        tweets=[tweet for tweet in chunk.tweets if tweet.entry_id not in verdict.repeat_ids]
    )


def _ids_of(chunk: Chunk) -> list[int]:
    return [entry for entry in chunk.skeleton.entries if isinstance(entry, int)]
