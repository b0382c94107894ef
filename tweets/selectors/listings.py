"""Lists of entries, newest first unless a docstring differs.

Each function takes the key below which (or above which) the list goes on, and a limit. Callers
apply the rule of who may see the tweets (`tweets.pages`); conditions here only leave out what the
rule would drop in bulk.
"""

from collections.abc import Collection
from typing import NamedTuple

from django.db.models import Q, QuerySet

from common.db import execute
from common.errors import Unavailable, no_such
from common.ids import MAX_ID, find_named_id
from common.index_order import by_index, newest_of
from grpc_services.clients import accounts
from grpc_services.clients.tweets import PUBLIC, FollowedTag
from tweets.models import Bookmark, Like, Pin, Tweet, TweetMedia, TweetTag
from tweets.selectors.conditions import IN_OWN_THREAD
from tweets.selectors.unions import select_newest

MAX_FOLDERS = 100
# The first replies to a tweet, which `top_replies_to` ranks.
MAX_RANKED = 10_000

# The subquery hides the limit from the planner, which would sort all replies to find the first.
_RANKED = """
SELECT id FROM (
    SELECT id, num_likes + num_replies + num_reposts + num_quotes AS reactions FROM tweets_tweet
    WHERE parent_id IN ({}) ORDER BY parent_id, id LIMIT (SELECT %s)
) first ORDER BY reactions DESC, id LIMIT %s OFFSET %s
"""


class Listed(NamedTuple):
    """An entry, and its key in the list's order."""

    key: int
    entry_id: int


def list_bookmarked_ids(user_id: int, *, limit: int) -> list[int]:
    bookmarks = newest_of(Bookmark.objects.all(), "user_id", user_id)
    return list(bookmarks.values_list("tweet_id", flat=True)[:limit])


def pinned_by(author_id: int) -> list[int]:
    """The last pinned first."""
    pins = Pin.objects.filter(user_id=author_id).order_by("-id")
    return list(pins.values_list("tweet_id", flat=True))


def public(key: int | None, limit: int) -> list[Listed]:
    """Everyone's tweets for everyone, without replies, reposts and imported ones."""
    posted = Tweet.objects.tweets().filter(visibility=PUBLIC, parent_id=None, imported=False)
    return _below(posted.order_by("-id"), key, limit)


def public_with_threads(key: int | None, limit: int) -> list[Listed]:
    """As `public`, with the replies of authors to their own tweets."""
    posted = Tweet.objects.tweets().filter(visibility=PUBLIC, imported=False)
    is_of_thread = Q(parent_id=None) | IN_OWN_THREAD
    return _below(posted.filter(is_of_thread).order_by("-id"), key, limit)


def tagged(tag: str, key: int | None, limit: int) -> list[Listed]:
    ids = select_tagged(FollowedTag(tag=tag, after_id=0), key).values_list("tweet_id", flat=True)
    return [Listed(id, id) for id in ids[:limit]]


def tagged_with_any(tags: Collection[str], key: int | None, limit: int) -> list[Listed]:
    parts = (select_tagged(FollowedTag(tag=tag, after_id=0), key) for tag in tags)
    return [Listed(id, id) for (id,) in execute("tweets", *select_newest(parts, "tweet_id", limit))]


def select_tagged(tag: FollowedTag, before_id: int | None) -> QuerySet[TweetTag]:
    rows = TweetTag.objects.filter(tweet_id__gt=tag.after_id, tweet_id__lt=before_id or MAX_ID)
    return by_index(rows, "tag", tag.tag, ("-tag", "-tweet_id"))


def quotes_of(tweet_id: int, key: int | None, limit: int) -> list[Listed]:
    return _below(newest_of(Tweet.objects.all(), "quote_of", tweet_id), key, limit)


def bookmarked_by(
    user_id: int, key: int | None, limit: int, *, folder: str | None = None
) -> list[Listed]:
    """The last marked first. None is every folder."""
    marks = Bookmark.objects.all() if folder is None else Bookmark.objects.filter(folder=folder)
    return _marked(newest_of(marks, "user_id", user_id), key, limit)


def list_folders(user_id: int) -> list[str]:
    """The names of the user's folders of bookmarks, sorted; `MAX_FOLDERS` at most."""
    filed = Bookmark.objects.filter(user_id=user_id).exclude(folder="")
    names = filed.order_by("folder").values_list("folder", flat=True).distinct()
    return list(names[:MAX_FOLDERS])


def liked_by(user_id: int, key: int | None, limit: int) -> list[Listed]:
    """The last liked first."""
    return _marked(newest_of(Like.objects.all(), "user_id", user_id), key, limit)


def replies_to(tweet_id: int, key: int | None, limit: int, *, newest_first: bool) -> list[Listed]:
    if newest_first:
        return _below(select_replies(tweet_id).reverse(), key, limit)
    ids = select_replies(tweet_id).filter(id__gt=key or 0).values_list("id", flat=True)
    return [Listed(id, id) for id in ids[:limit]]


def select_replies(tweet_id: int) -> QuerySet[Tweet]:
    """The oldest first."""
    return by_index(Tweet.objects.all(), "parent_id", tweet_id, ("parent_id", "id"))


def top_replies_to(tweet_ids: Collection[int], key: int | None, limit: int) -> list[Listed]:
    """Those with the most likes, replies, reposts and quotes first. The key is a position.

    The replies after the first `MAX_RANKED` follow in the order of their time. Ranks change while a
    client reads, so a later page may repeat or miss a reply.
    """
    first = key or 0
    places = ", ".join(["%s"] * len(tweet_ids))
    ranked = [*tweet_ids, MAX_RANKED, limit, first]
    rows = execute("tweets", _RANKED.format(places), ranked) if first < MAX_RANKED else []
    ids = [id for (id,) in rows]
    if first + len(ids) >= MAX_RANKED:
        replies = Tweet.objects.filter(parent_id__in=tweet_ids).order_by("parent_id", "id")
        ids += replies.values_list("id", flat=True)[first + len(ids) : first + limit]
    return [Listed(position, id) for position, id in enumerate(ids, start=first + 1)]


def _below(newest: QuerySet[Tweet], key: int | None, limit: int) -> list[Listed]:
    ids = newest.filter(id__lt=key or MAX_ID).values_list("id", flat=True)
    return [Listed(id, id) for id in ids[:limit]]


def _marked(
    marks: QuerySet[Bookmark] | QuerySet[Like], key: int | None, limit: int
) -> list[Listed]:
    rows = marks.filter(id__lt=key or MAX_ID).values_list("id", "tweet_id")
    return [Listed(id, tweet_id) for id, tweet_id in rows[:limit]]


def find_authors(entry_ids: Collection[int], condition: Q | None = None) -> dict[int, int]:
    """The author or reposter of each entry that exists and meets the condition."""
    entries = Tweet.objects.filter(condition or Q(), id__in=entry_ids)
    return dict(entries.values_list("id", "user_id"))


def find_repost_id(tweet_id: int, *, user_id: int) -> int | None:
    return (
        Tweet.objects.filter(repost_of_id=tweet_id, user_id=user_id)
        .values_list("id", flat=True)
        .first()
    )


def find_ids_by_media(media_ids: Collection[int]) -> set[int]:
    """The tweets that have these pictures."""
    return set(TweetMedia.objects.filter(media_id__in=media_ids).values_list("tweet_id", flat=True))


def list_reply_ids(parent_ids: Collection[int], *, limit: int) -> list[int]:
    """The ids of up to `limit` replies to the tweets. The tweets may be deleted."""
    replies = Tweet.objects.filter(parent_id__in=parent_ids)
    return list(replies.values_list("id", flat=True)[:limit])


def get_author_id(name: str) -> int:
    """The id of the user with this id or username. While accounts is down, an id is not checked."""
    author_id = find_named_id(name)
    try:
        if author_id is None:
            author = accounts.find_user(username=name)
        else:
            author = accounts.find_user(user_id=author_id)
    except Unavailable:
        if author_id is None:
            raise
        return author_id
    if author is None:
        raise no_such("user")
    return author.id
