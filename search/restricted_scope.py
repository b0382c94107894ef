"""Decides which unlisted and followers-only tweets a viewer's query may match.

The decision comes before the search, because the total number of hits would otherwise reveal which
words a hidden tweet contains.
"""

from collections.abc import Sequence

from common.errors import Unavailable
from hydration.read import load
from search.index import Position, current_hour, index
from search.parsing.query import Filter, Query

# Of the bookmarked tweets that are not public, only the newest are searched.
MAX_BOOKMARKS = 1000


def find_readable_ids(bookmarked_ids: Sequence[int], *, viewer_id: int) -> tuple[int, ...]:
    """Returns the ids of the bookmarked, non-public tweets that the viewer may read.

    The result is empty while the tweets service is down.
    """
    if not bookmarked_ids:
        return ()
    query = Query((), (), filters=(Filter(tweet_ids=tuple(bookmarked_ids)),), newest=True)
    position = Position(hour=current_hour())
    page = index().restricted.search(query, position=position, limit=MAX_BOOKMARKS)
    try:
        tweets = load([int(hit.key) for hit in page.hits], viewer_id=viewer_id)
    except Unavailable:
        return ()
    return tuple(tweet.entry_id for tweet in tweets if tweet.is_visible and tweet.is_listed)
