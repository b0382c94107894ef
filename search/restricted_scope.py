"""Decides which tweets of the restricted index a viewer's query may match.

The decision comes before the search, because the total number of hits would otherwise reveal which
words a hidden tweet contains.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from common.errors import Unavailable
from grpc_services.clients import groups
from hydration.read import load
from search.index import Position, current_hour, index
from search.parsing.query import Condition, Filter, Query
from search.traits import IN_A_GROUP, trait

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


def find_group_traits(viewer_id: int) -> dict[str, str]:
    """Returns the trait of each readable group by its slug, or none while accounts is down."""
    try:
        return {group.slug: trait("group", group.id) for group in groups.list_readable(viewer_id)}
    except Unavailable:
        return {}


def add_groups(query: Query, group_traits: Mapping[str, str]) -> Query:
    """Lets the query match the posts of these groups, and of no other group."""
    traits, scope = tuple(group_traits.values()), query.restricted
    if scope and scope.author_ids:  # `from:me` would match the posts in a group that one has left
        is_unreadable = (Filter(traits=(IN_A_GROUP,)), Filter(traits=traits, is_negated=True))
        exclusion = Condition((Query((), (), filters=is_unreadable),), is_negated=True)
        query = replace(query, conditions=(*query.conditions, exclusion))
    return replace(query, restricted=replace(scope or Filter(), traits=traits)) if traits else query
