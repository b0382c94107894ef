"""Lists of entries, newest first unless a docstring says otherwise.

Each function accepts a pagination `key`, after which the list continues, and a `limit`. Callers
must check who may see the tweets (`tweets.pages`). The conditions here are only an optimization:
they skip entries that this check would drop in large numbers.
"""

from collections.abc import Collection
from functools import cache
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet

from common.database.index_order import by_index, newest_of
from common.database.queries import Param, fetch, to_sql
from common.database.transactions import execute
from common.errors import no_such
from common.ids import MAX_ID, parse_id_unless_username
from grpc_services.clients import accounts
from grpc_services.clients.tweets import PUBLIC, FollowedTag
from tweets.models import Bookmark, Like, Tweet, TweetMedia, TweetTag
from tweets.selectors.conditions import IN_OWN_THREAD, WITH_MEDIA
from tweets.selectors.unions import select_newest

MAX_FOLDERS = 100
# `top_replies_to` ranks only this many of a tweet's first replies.
MAX_RANKED_REPLIES = 10_000
KEY = Param("key")

# Each of these conditions has an index.
_TAGS_BY_ORIGIN = {"": Q(), "local": Q(is_remote=False), "remote": Q(is_remote=True)}
_PINNED_SQL = "SELECT tweet_id FROM tweets_pin WHERE user_id = %(author_id)s ORDER BY id DESC"
# The subquery hides the limit from the planner, which would otherwise sort all replies.
_RANKED_SQL = """
SELECT id FROM (
    SELECT id, num_likes + num_replies + num_reposts + num_quotes AS reactions FROM tweets_tweet
    WHERE parent_id IN ({}) ORDER BY parent_id, id LIMIT (SELECT %s)
) first ORDER BY reactions DESC, id LIMIT %s OFFSET %s
"""


class ListedEntry(NamedTuple):
    """An entry, and its key in the list's order."""

    key: int
    entry_id: int


def list_bookmarked_ids(user_id: int, *, limit: int) -> list[int]:
    bookmarks = newest_of(Bookmark.objects.all(), "user_id", user_id)
    return list(bookmarks.values_list("tweet_id", flat=True)[:limit])


def pinned_by(author_id: int) -> list[int]:
    """Returns the ids of the author's pinned tweets, most recently pinned first."""
    return [id for (id,) in fetch("tweets", _PINNED_SQL, author_id=author_id)]


def public(
    key: int | None, limit: int, *, with_threads: bool = False, only_media: bool = False
) -> list[ListedEntry]:
    """Lists all public tweets, without replies, reposts, imported tweets and remote posts.

    `with_threads` adds the replies of authors to their own tweets. With `only_media`, a tweet
    without media is returned with the entry id 0. Filtering such tweets out in SQL would make the
    scan unbounded.
    """
    rows = fetch("tweets", _select_public(with_threads), key=key or MAX_ID, limit=limit)
    return [ListedEntry(id, id if has_media or not only_media else 0) for id, has_media in rows]


@cache
def _select_public(with_threads: bool) -> str:
    condition = Q(parent_id=None) | IN_OWN_THREAD if with_threads else Q(parent_id=None)
    tweets = _local_public_tweets().filter(condition).annotate(has_media=WITH_MEDIA)
    return select_page(tweets, "id", "has_media")


def public_with_replies(key: int | None, limit: int) -> dict[int, int]:
    """Works like `public`, but includes all replies, and maps each tweet to its author."""
    rows = fetch("tweets", _select_public_with_replies(), key=key or MAX_ID, limit=limit)
    return dict(rows)


@cache
def _select_public_with_replies() -> str:
    return select_page(_local_public_tweets(), "id", "user_id")


def _local_public_tweets() -> QuerySet[Tweet]:
    tweets = Tweet.objects.tweets().filter(visibility=PUBLIC, imported=False, url="", id__lt=KEY)
    return tweets.order_by("-id")


def tagged(tag: str, key: int | None, limit: int, *, origin: str = "") -> list[ListedEntry]:
    """Lists a hashtag's tweets. `origin` is `local`, `remote`, or empty for both."""
    return fetch_below(_select_of_tag(origin), key, limit, tag=tag)


@cache
def _select_of_tag(origin: str) -> str:
    rows = TweetTag.objects.filter(_TAGS_BY_ORIGIN[origin], tweet_id__lt=KEY)
    return select_page(by_index(rows, "tag", Param("tag"), ("-tag", "-tweet_id")), "tweet_id")


def tagged_with_any(
    tags: Collection[str], key: int | None, limit: int, *, origin: str = ""
) -> list[ListedEntry]:
    querysets = (
        select_tagged(FollowedTag(tag=tag, after_id=0), key).filter(_TAGS_BY_ORIGIN[origin])
        for tag in tags
    )
    return [
        ListedEntry(id, id)
        for (id,) in execute("tweets", *select_newest(querysets, "tweet_id", limit))
    ]


def select_tagged(tag: FollowedTag, before_id: int | None) -> QuerySet[TweetTag]:
    rows = TweetTag.objects.filter(tweet_id__gt=tag.after_id, tweet_id__lt=before_id or MAX_ID)
    return by_index(rows, "tag", tag.tag, ("-tag", "-tweet_id"))


def quotes_of(tweet_id: int, key: int | None, limit: int) -> list[ListedEntry]:
    quotes = newest_of(Tweet.objects.filter(id__lt=key or MAX_ID), "quote_of", tweet_id)
    return [ListedEntry(id, id) for id in quotes.values_list("id", flat=True)[:limit]]


def bookmarked_by(
    user_id: int, key: int | None, limit: int, *, folder: str | None = None
) -> list[ListedEntry]:
    """Lists the user's bookmarks, newest first. Without a `folder`, it lists all of them."""
    marks = Bookmark.objects.all() if folder is None else Bookmark.objects.filter(folder=folder)
    return _list_marks(newest_of(marks, "user_id", user_id), key, limit)


def list_folders(user_id: int) -> list[str]:
    """Returns the names of the user's folders of bookmarks, sorted; `MAX_FOLDERS` at most."""
    bookmarks = Bookmark.objects.filter(user_id=user_id).exclude(folder="")
    names = bookmarks.order_by("folder").values_list("folder", flat=True).distinct()
    return list(names[:MAX_FOLDERS])


def liked_by(user_id: int, key: int | None, limit: int) -> list[ListedEntry]:
    """Lists the tweets that the user likes, most recently liked first."""
    return _list_marks(newest_of(Like.objects.all(), "user_id", user_id), key, limit)


def select_replies(tweet_id: int) -> QuerySet[Tweet]:
    """Selects the tweet's replies, oldest first."""
    return by_index(Tweet.objects.all(), "parent_id", tweet_id, ("parent_id", "id"))


def top_replies_to(tweet_ids: Collection[int], key: int | None, limit: int) -> list[ListedEntry]:
    """Lists replies by their sum of likes, replies, reposts and quotes. The key is a position.

    The replies after the first `MAX_RANKED_REPLIES` follow in chronological order. Ranks change
    while a client reads, so a later page may repeat or miss a reply.
    """
    offset = key or 0
    placeholders = ", ".join(["%s"] * len(tweet_ids))
    parameters = [*tweet_ids, MAX_RANKED_REPLIES, limit, offset]
    rows = (
        execute("tweets", _RANKED_SQL.format(placeholders), parameters)
        if offset < MAX_RANKED_REPLIES
        else []
    )
    ids = [id for (id,) in rows]
    if offset + len(ids) >= MAX_RANKED_REPLIES:
        replies = Tweet.objects.filter(parent_id__in=tweet_ids).order_by("parent_id", "id")
        ids += replies.values_list("id", flat=True)[offset + len(ids) : offset + limit]
    return [ListedEntry(position, id) for position, id in enumerate(ids, start=offset + 1)]


def select_page(rows: QuerySet[Any], *columns: str) -> str:
    return f"{to_sql(rows.values_list(*columns))} LIMIT %(limit)s"


def fetch_below(
    statement: str, key: int | None, limit: int, **values: int | str
) -> list[ListedEntry]:
    """Runs a statement that selects the ids of entries below `KEY`."""
    rows = fetch("tweets", statement, key=key or MAX_ID, limit=limit, **values)
    return [ListedEntry(id, id) for (id,) in rows]


def _list_marks(
    marks: QuerySet[Bookmark] | QuerySet[Like], key: int | None, limit: int
) -> list[ListedEntry]:
    rows = marks.filter(id__lt=key or MAX_ID).values_list("id", "tweet_id")
    return [ListedEntry(id, tweet_id) for id, tweet_id in rows[:limit]]


def find_authors(entry_ids: Collection[int], condition: Q | None = None) -> dict[int, int]:
    """Returns the author or reposter of each entry that exists and meets the condition."""
    entries = Tweet.objects.filter(condition or Q(), id__in=entry_ids)
    return dict(entries.values_list("id", "user_id"))


def find_repost_id(tweet_id: int, *, user_id: int) -> int | None:
    return (
        Tweet.objects.filter(repost_of_id=tweet_id, user_id=user_id)
        .values_list("id", flat=True)
        .first()
    )


def find_ids_by_media(media_ids: Collection[int]) -> set[int]:
    """Returns the ids of the tweets that have these uploads."""
    return set(TweetMedia.objects.filter(media_id__in=media_ids).values_list("tweet_id", flat=True))


def list_reply_ids(parent_ids: Collection[int], *, limit: int) -> list[int]:
    """Returns the ids of up to `limit` replies to the tweets. The tweets may be deleted."""
    replies = Tweet.objects.filter(parent_id__in=parent_ids)
    return list(replies.values_list("id", flat=True)[:limit])


def get_author_id(name: str) -> int:
    """Resolves an id or username to a user id. The caller must check that the account exists."""
    if (author_id := parse_id_unless_username(name)) is not None:
        return author_id
    if (author := accounts.find_user(username=name)) is None:
        raise no_such("user")
    return author.id
