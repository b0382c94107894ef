"""Lists of entries, newest first unless a docstring differs.

Each function takes the key below which (or above which) the list goes on, and a limit. Callers
apply the rule of who may see the tweets (`tweets.pages`); conditions here only leave out what the
rule would drop in bulk.
"""

from collections.abc import Collection, Iterable
from typing import Literal, NamedTuple

from django.db.models import Exists, F, OuterRef, Q, QuerySet

from common.errors import Unavailable, no_such
from common.ids import MAX_ID, find_named_id
from grpc_services.clients import accounts
from grpc_services.clients.tweets import FOLLOWERS, MENTIONED, PUBLIC, Entry, FollowedTag
from tweets.models import Bookmark, ChatTweet, Like, Pin, Tweet, TweetMedia, TweetTag
from tweets.recipients import names

MAX_FOLDERS = 100
PUBLIC_DEPTH = 10_000  # the newest entries of an author, among which public tweets are sought

# The tabs of a profile. Tweets include reposts. No tab has messages.
Only = Literal["tweets", "replies", "media"]


class Listed(NamedTuple):
    """An entry, and its key in the list's order."""

    key: int
    entry_id: int


def list_entries(
    author_ids: Collection[int],
    *,
    viewer_id: int | None = None,
    tags: Collection[FollowedTag] = (),
    before_id: int | None = None,
    limit: int,
) -> list[Entry]:
    """The authors' tweets and reposts, and the hashtags' public tweets, without imported ones.

    Messages are left out, unless the viewer wrote or received them.
    """
    by_author = Tweet.objects.filter(user_id__in=author_ids, imported=False).filter(
        ~Q(visibility=MENTIONED) | _concerns(viewer_id)
    )
    found = _entries(by_author, before_id, limit) if author_ids else []
    if tags:
        ids = _newest_tagged(tags, before_id, limit)
        found += _entries(Tweet.objects.filter(id__in=ids), before_id, limit)
        found = sorted(set(found), key=lambda entry: entry.id, reverse=True)[:limit]
    return found


def _entries(tweets: QuerySet[Tweet], before_id: int | None, limit: int) -> list[Entry]:
    rows = tweets.filter(id__lt=before_id or MAX_ID).order_by("-id")
    return [
        Entry(id=id, user_id=user_id, tweet_id=id if original is None else original)
        for id, user_id, original in rows.values_list("id", "user_id", "repost_of_id")[:limit]
    ]


def _newest_tagged(tags: Iterable[FollowedTag], before_id: int | None, limit: int) -> list[int]:
    """One query, which reads `limit` rows of each hashtag at most, however many tweets it has."""
    posted = Q(imported=False)
    # SQLite allows a limit within a union only in a subquery.
    first, *others = (
        TweetTag.objects.filter(id__in=_tagged(one, before_id).filter(posted)[:limit]).values_list(
            "tweet_id"
        )
        for one in tags
    )
    rows = first.union(*others) if others else first
    return [id for (id,) in rows.order_by("-tweet_id")[:limit]]


def _tagged(tag: FollowedTag, before_id: int | None) -> QuerySet[TweetTag]:
    rows = TweetTag.objects.filter(tag=tag.tag, tweet_id__gt=tag.after_id)
    return rows.filter(tweet_id__lt=before_id or MAX_ID).order_by("-tweet_id")


def _concerns(user_id: int | None) -> Q:
    """The user is the author or a recipient of the tweet."""
    if user_id is None:
        return Q(pk__in=[])
    return Q(user_id=user_id) | Q(parent_user_id=user_id) | names(user_id)


def of_author(
    author_id: int,
    key: int | None,
    limit: int,
    *,
    viewer_id: int | None,
    follows: bool,
    is_locked: bool = False,
    only: Only | None = None,
) -> list[Listed]:
    """Tweets, replies and reposts. `follows` says whether the viewer follows the author.

    Reposts of a locked account are for its followers.
    """
    is_close = follows or viewer_id == author_id
    hidden = [MENTIONED] if is_close else [MENTIONED, FOLLOWERS]
    entries = Tweet.objects.filter(user_id=author_id)
    if only:
        in_chat = Exists(ChatTweet.objects.filter(id=OuterRef("id")))
        entries = entries.filter(~in_chat)
    if only == "media":
        entries = entries.exclude(media="")
    elif only:
        entries = entries.filter(parent_id__isnull=only == "tweets")
    if is_locked and not is_close:
        entries = entries.filter(repost_of=None)
    return _newest(entries.filter(~Q(visibility__in=hidden) | _concerns(viewer_id)), key, limit)


def list_bookmarked_ids(user_id: int, *, limit: int) -> list[int]:
    bookmarks = Bookmark.objects.filter(user_id=user_id).order_by("-id")
    return list(bookmarks.values_list("tweet_id", flat=True)[:limit])


def pinned_by(author_id: int) -> list[int]:
    """The last pinned first."""
    pins = Pin.objects.filter(user_id=author_id).order_by("-id")
    return list(pins.values_list("tweet_id", flat=True))


def public(key: int | None, limit: int) -> list[Listed]:
    """Everyone's tweets for everyone, without replies, reposts and imported ones."""
    return _newest(
        Tweet.objects.tweets().filter(visibility=PUBLIC, parent_id=None, imported=False), key, limit
    )


def public_of_author(author_id: int, key: int | None, limit: int) -> list[Listed]:
    """The author's tweets and replies for everyone, without reposts and imported ones."""
    posted = Tweet.objects.filter(user_id=author_id, imported=False).order_by("-id")
    own = Tweet.objects.tweets().filter(id__in=posted[:PUBLIC_DEPTH], visibility=PUBLIC)
    return _newest(own, key, limit)


def tagged(tag: str, key: int | None, limit: int) -> list[Listed]:
    ids = _tagged(FollowedTag(tag=tag, after_id=0), key).values_list("tweet_id", flat=True)
    return [Listed(id, id) for id in ids[:limit]]


def quotes_of(tweet_id: int, key: int | None, limit: int) -> list[Listed]:
    return _newest(Tweet.objects.filter(quote_of=tweet_id), key, limit)


def bookmarked_by(
    user_id: int, key: int | None, limit: int, *, folder: str | None = None
) -> list[Listed]:
    """The last marked first. None is every folder."""
    marks = Bookmark.objects.filter(user_id=user_id)
    return _marked(marks if folder is None else marks.filter(folder=folder), key, limit)


def list_folders(user_id: int) -> list[str]:
    """The names of the user's folders of bookmarks, sorted; `MAX_FOLDERS` at most."""
    filed = Bookmark.objects.filter(user_id=user_id).exclude(folder="")
    names = filed.order_by("folder").values_list("folder", flat=True).distinct()
    return list(names[:MAX_FOLDERS])


def liked_by(user_id: int, key: int | None, limit: int) -> list[Listed]:
    """The last liked first."""
    return _marked(Like.objects.filter(user_id=user_id), key, limit)


def replies_to(tweet_id: int, key: int | None, limit: int, *, newest_first: bool) -> list[Listed]:
    replies = Tweet.objects.filter(parent_id=tweet_id)
    if newest_first:
        return _newest(replies, key, limit)
    ids = replies.filter(id__gt=key or 0).order_by("id").values_list("id", flat=True)
    return [Listed(id, id) for id in ids[:limit]]


def top_replies_to(tweet_ids: Collection[int], key: int | None, limit: int) -> list[Listed]:
    """Those with the most likes, replies, reposts and quotes first. The key is a position.

    Ranks change while a client reads, so a later page may repeat or miss a reply.
    """
    rank = F("num_likes") + F("num_replies") + F("num_reposts") + F("num_quotes")
    replies = Tweet.objects.filter(parent_id__in=tweet_ids).order_by(rank.desc(), "id")
    first = key or 0
    ids = replies.values_list("id", flat=True)[first : first + limit]
    return [Listed(position, id) for position, id in enumerate(ids, start=first + 1)]


def _newest(tweets: QuerySet[Tweet], key: int | None, limit: int) -> list[Listed]:
    ids = tweets.filter(id__lt=key or MAX_ID).order_by("-id").values_list("id", flat=True)
    return [Listed(id, id) for id in ids[:limit]]


def _marked(
    marks: QuerySet[Bookmark] | QuerySet[Like], key: int | None, limit: int
) -> list[Listed]:
    rows = marks.filter(id__lt=key or MAX_ID).order_by("-id").values_list("id", "tweet_id")
    return [Listed(id, tweet_id) for id, tweet_id in rows[:limit]]


def find_authors(entry_ids: Collection[int]) -> dict[int, int]:
    """The author or reposter of each entry that exists."""
    return dict(Tweet.objects.filter(id__in=entry_ids).values_list("id", "user_id"))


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
