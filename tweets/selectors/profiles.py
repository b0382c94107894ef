"""Lists an author's entries, newest first. As in `listings`, callers must check visibility.

Each tab of a profile has an index by author and visibility. A page merges the visibilities that the
viewer may read, so the query never has to scan and discard tweets of other tabs, direct messages or
hidden tweets.

No index finds the tweets that the viewer may read only as a recipient, or the replies within an
author's own threads. A page searches for these "exceptions" among a bounded number of the author's
tweets.
"""

from collections.abc import Collection, Iterable, Iterator
from functools import cache
from typing import Literal

from django.db.models import Count, Exists, Max, Min, OuterRef, Q, QuerySet, Subquery
from django.db.models.expressions import RawSQL
from django.db.models.functions import Coalesce

from common.database.index_order import newest_of
from common.database.queries import Param
from common.database.transactions import execute
from common.ids import MAX_ID
from grpc_services.clients.tweets import FOLLOWERS, MENTIONED, PUBLIC, UNLISTED
from tweets.models import ChatTweet, Tweet, TweetTag
from tweets.models.tweets import FOLLOWERS_ONLY_WITH_RECIPIENTS, MAY_BE_SELF_MESSAGE, TABS
from tweets.rules.recipients import addresses_viewer, json_markers
from tweets.selectors.conditions import EXCLUSION_CONDITIONS, IN_OWN_THREAD
from tweets.selectors.listings import KEY, ListedEntry, fetch_below, select_page

PUBLIC_DEPTH = 10_000  # how many of an author's newest entries are searched for public tweets
TAG_USES_DEPTH = 10_000  # how many of an author's newest entries are searched for hashtags
EXCEPTIONS_DEPTH = 10_000  # how many tweets a page searches for exceptions

# The tabs of a profile. The "tweets" tab includes reposts. No tab shows direct messages to other
# users. Imported tweets that only their author may read are under "private", and in no other tab.
ProfileTab = Literal["tweets", "replies", "media", "private"]
_Viewer = Literal["anonymous", "stranger", "follower", "author"]

_AUTHOR = Param("author_id")

# If the indexed query fills the page, only tweets newer than its oldest result are searched for
# exceptions.
_WITH_EXCEPTIONS_SQL = """
WITH usual (id) AS ({usual})
SELECT id FROM usual UNION ALL SELECT * FROM ({exceptions}) exceptions
ORDER BY 1 DESC LIMIT %(limit)s
"""
_END_OF_PAGE_SQL = "SELECT CASE WHEN count(*) < %s THEN 0 ELSE min(id) END FROM usual"

# The subqueries hide their values from the planner, which then reads only as far as the page needs.
_PUBLIC_SQL = """
SELECT id FROM (
    SELECT id, visibility, repost_of_id, parent_id IS NULL OR parent_user_id = user_id AS is_own
    FROM tweets_tweet
    WHERE user_id = (SELECT %s) AND NOT imported ORDER BY id DESC LIMIT (SELECT %s)
) posted
WHERE visibility = %s AND repost_of_id IS NULL AND (is_own OR %s) AND id < %s
ORDER BY id DESC LIMIT %s
"""


def of_author(
    author_id: int,
    key: int | None,
    limit: int,
    *,
    viewer_id: int | None,
    follows: bool,
    is_locked: bool = False,
    only: ProfileTab | None = None,
    with_replies: bool = True,
) -> list[ListedEntry]:
    """Lists the author's tweets, replies and reposts for the given viewer.

    `follows` says whether the viewer follows the author. `only` selects one tab, like the query
    parameter of that name. Reposts of a locked account are listed only for its followers.
    `with_replies=False` omits replies, except those in the author's own threads. It is ignored if a
    tab is given.
    """
    if only == "private" and viewer_id != author_id:
        return []
    viewer: _Viewer = "follower" if follows else "stranger"
    if viewer_id in (None, author_id):
        viewer = "anonymous" if viewer_id is None else "author"
    statement = _select(viewer, is_locked, only, with_replies, EXCEPTIONS_DEPTH)
    viewer_id = viewer_id or 0
    return fetch_below(
        statement, key, limit, author_id=author_id, viewer_id=viewer_id, **json_markers(viewer_id)
    )


@cache
def _select(
    viewer: _Viewer, is_locked: bool, profile_tab: ProfileTab | None, with_replies: bool, depth: int
) -> str:
    is_own, has_follower_access = viewer == "author", viewer in ("author", "follower")
    entries = Tweet.objects.filter(id__lt=KEY)
    if profile_tab == "private":
        unaddressed = newest_of(entries.filter(MAY_BE_SELF_MESSAGE), "user_id", _AUTHOR)
        return _merge([_cap(unaddressed, depth).filter(imported=True)])
    if is_locked and not has_follower_access:
        entries = entries.filter(repost_of=None)
    visibilities = [
        PUBLIC,
        UNLISTED,
        *[FOLLOWERS] * has_follower_access,
        *[MENTIONED] * (is_own and not profile_tab),
    ]
    tabs = [TABS[profile_tab or "tweets"]]
    if with_replies and not profile_tab:
        tabs.append(TABS["replies"])
    author_entries = entries.filter(user_id=_AUTHOR)
    indexed_sql = _merge(
        newest_of(author_entries.filter(tab), "visibility", visibility)
        for tab in tabs
        for visibility in visibilities
    )

    exceptions = list(_exceptions(entries, viewer, profile_tab))
    if not (profile_tab or with_replies):
        replies = author_entries.filter(TABS["replies"])
        exceptions = [
            *(
                (rows, condition & EXCLUSION_CONDITIONS["replies"])
                for rows, condition in exceptions
            ),
            *(
                (newest_of(replies, "visibility", visibility), IN_OWN_THREAD)
                for visibility in visibilities
            ),
        ]
    if not exceptions:
        return indexed_sql
    is_in_page = Q(id__gt=RawSQL(_END_OF_PAGE_SQL, [Param("limit")]))  # noqa: S611 no user input
    exceptions_sql = _merge(
        _cap(rows.filter(is_in_page), depth).filter(condition) for rows, condition in exceptions
    )
    return _WITH_EXCEPTIONS_SQL.format(usual=indexed_sql, exceptions=exceptions_sql)


def _merge(querysets: Iterable[QuerySet[Tweet]]) -> str:
    """Selects the newest ids of all querysets. No entry may be in two of them."""
    pages = (f"SELECT * FROM ({select_page(rows, 'id')}) part" for rows in querysets)  # noqa: S608
    return f"{' UNION ALL '.join(pages)} ORDER BY 1 DESC LIMIT %(limit)s"


def _cap(rows: QuerySet[Tweet], depth: int) -> QuerySet[Tweet]:
    """Restricts the queryset to its newest `depth` rows, in a form that can still be filtered."""
    cutoff_id = Subquery(rows.values("id")[depth : depth + 1])
    return rows.filter(id__gt=Coalesce(cutoff_id, 0))


def _exceptions(
    entries: QuerySet[Tweet], viewer: _Viewer, profile_tab: ProfileTab | None
) -> Iterator[tuple[QuerySet[Tweet], Q]]:
    """Yields the entries that the viewer may read for another reason than their visibility.

    It yields pairs: a queryset of candidates that an index can find, and the condition that selects
    the readable candidates.
    """
    in_tab = TABS[profile_tab] if profile_tab else Q()
    if viewer == "stranger":
        addressing = newest_of(entries.filter(FOLLOWERS_ONLY_WITH_RECIPIENTS), "user_id", _AUTHOR)
        yield addressing, in_tab & addresses_viewer()
    if viewer == "author" and profile_tab:
        in_no_chat = Q(~Exists(ChatTweet.objects.filter(id=OuterRef("id"))))
        yield (
            newest_of(entries.filter(MAY_BE_SELF_MESSAGE), "user_id", _AUTHOR),
            in_tab & in_no_chat & Q(imported=False),
        )
    if viewer in ("stranger", "follower") and not profile_tab:
        author_entries = entries.filter(user_id=_AUTHOR)
        for tab in (TABS["tweets"], TABS["replies"]):
            yield newest_of(author_entries.filter(tab), "visibility", MENTIONED), addresses_viewer()


def public_of_author(
    author_id: int, key: int | None, limit: int, *, with_replies: bool = True
) -> list[ListedEntry]:
    """Lists the author's public tweets and replies, without reposts and imported tweets."""
    rows = execute(
        "tweets", _PUBLIC_SQL, [author_id, PUBLIC_DEPTH, PUBLIC, with_replies, key or MAX_ID, limit]
    )
    return [ListedEntry(id, id) for (id,) in rows]


def count_tag_uses(author_id: int, tags: Collection[str]) -> dict[str, tuple[int, int]]:
    """Returns the number of the author's public tweets with each hashtag, and the newest one's id.

    Only the author's newest `TAG_USES_DEPTH` entries are searched.
    """
    newest = newest_of(Tweet.objects.all(), "user_id", author_id).values("id")[:TAG_USES_DEPTH]
    # This avoids reading a popular hashtag's uses from before these entries.
    since_id = newest.aggregate(oldest=Min("id"))["oldest"] or 0
    uses = TweetTag.objects.filter(tweet_id__in=newest, tweet_id__gte=since_id, tag__in=tags)
    counts = uses.values_list("tag").annotate(Count("id"), Max("tweet_id"))
    return {tag: (number, id) for tag, number, id in counts}
