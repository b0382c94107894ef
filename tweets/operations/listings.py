"""Lists of tweets, and hashtags."""

from functools import partial
from typing import Unpack

import orjson
from django.db.models import Q

from common.errors import no_such
from common.http.filtered_pages import BoundsQuery, LowerBoundsQuery
from common.http.lookups import read_ids
from common.http.pagination import DEFAULT_LIMIT, BoundedQuery, Page
from common.ids import created_at
from common.text.folding import fold
from common.text.tags import require_hashtag
from common.times import format_time
from grpc_services.clients import accounts
from hydration.filters import drop_muted_hashtags
from hydration.read import load_people
from hydration.shapes import Json
from hydration.shapes.tweets import TWEET_EXAMPLE
from operations import responses
from operations.declaring import OptionalAuth, SignedIn, operation
from tweets import examples, selectors, serializers, tag_history, trending_tweets, trends
from tweets.operations.shared import Cursor, lists_tweets
from tweets.pages import Find, read_entries, read_page
from tweets.presentation import join_json, serialize_own_page, serialize_page
from tweets.selectors import conditions, listings, profiles, reveal_blocked_messages
from tweets.selectors.spellings import find_spellings


@operation(
    "GET /users/me/bookmarks",
    scope="read",
    query=serializers.BookmarksQuery,
    response=serializers.BookmarksAnswer,
    returns=responses.TweetPage,
    response_example=examples.own_page(TWEET_EXAMPLE | {"bookmarked": True})
    | {"folders": ["recipes"]},
)
def list_bookmarks(
    caller: SignedIn,
    folder: str | None = None,
    cursor: Cursor = None,
    limit: int = DEFAULT_LIMIT,
    **lower: Unpack[LowerBoundsQuery],
) -> bytes:
    """My bookmarks.

    The newest bookmark comes first. The first page has the names of your folders.
    """
    viewer_id = caller.viewer_id
    find = partial(listings.bookmarked_by, viewer_id, folder=folder)
    page = read_page(find, viewer_id=viewer_id, cursor=cursor, limit=limit, **lower)
    if cursor is not None or lower:
        return serialize_own_page(page)
    return serialize_own_page(page, folders=orjson.dumps(listings.list_folders(viewer_id)))


@lists_tweets(
    "GET /users/me/likes",
    id="list_liked_tweets",
    query=BoundedQuery,
    response=serializers.OwnTweetsAnswer,
    response_example=examples.own_page(TWEET_EXAMPLE | {"liked": True}),
)
def list_liked(
    caller: SignedIn,
    cursor: Cursor = None,
    limit: int = DEFAULT_LIMIT,
    **lower: Unpack[LowerBoundsQuery],
) -> bytes:
    """The tweets that I like.

    The newest like comes first.
    """
    find = partial(listings.liked_by, caller.viewer_id)
    return serialize_own_page(
        read_page(find, viewer_id=caller.viewer_id, cursor=cursor, limit=limit, **lower)
    )


@lists_tweets(
    "GET /users/{name}/tweets",
    id="list_tweets_of_user",
    query=serializers.ProfileQuery,
    response=serializers.ProfileTweetsAnswer,
    response_example=examples.page(examples.REPOSTED, TWEET_EXAMPLE) | {"pinned": []},
)
def list_of_user(
    caller: OptionalAuth,
    name: str,
    cursor: Cursor = None,
    limit: int = DEFAULT_LIMIT,
    only: profiles.ProfileTab | None = None,
    without: str = "",
    all_of: str = "",
    **lower: Unpack[LowerBoundsQuery],
) -> bytes:
    """A user's tweets.

    `name` is an id or a username. Includes replies and reposts, newest first. The first page has
    the pinned tweets.
    """
    viewer_id = caller.viewer_id
    author_id = selectors.get_author_id(name)
    people = load_people([author_id], viewer_id=viewer_id)
    if not people.may_see(None, author_id=author_id):
        # To a blocked user, the blocker appears not to exist.
        if viewer_id is None or people.is_gone(author_id) or not _is_blocking(viewer_id, author_id):
            raise no_such("user")
        return serialize_page(Page([], None), pinned=join_json([]))
    author = orjson.loads(people.json_of(author_id))
    excluded_kinds = set(filter(None, without.split(",")))
    find = partial(
        profiles.of_author,
        author_id,
        viewer_id=viewer_id,
        follows=people.follows(author_id),
        is_locked=author is None or author["locked"],
        only=only,
        with_replies="replies" not in excluded_kinds,
    )
    if not only:
        excluded_kinds.discard("replies")  # `find` already leaves out the replies
    condition = conditions.of_tags(all_of=_fold_tags(all_of))
    for kind in excluded_kinds:
        condition &= conditions.EXCLUSION_CONDITIONS[kind]
    tweets = read_page(
        find, viewer_id=viewer_id, condition=condition, cursor=cursor, limit=limit, **lower
    )
    serialize = serialize_own_page if viewer_id == author_id else serialize_page
    if cursor is not None or lower:
        return serialize(tweets)
    pinned_ids = selectors.pinned_by(author_id)
    pinned_tweets = [
        tweet.json for tweet in read_entries(pinned_ids, viewer_id) if tweet.is_visible
    ]
    return serialize(tweets, pinned=join_json(pinned_tweets))


@lists_tweets(
    "GET /users/{name}/tweets/public",
    id="list_public_tweets_of_user",
    query=serializers.PublicOfUserQuery,
)
def list_public_of_user(
    caller: OptionalAuth,
    name: str,
    cursor: Cursor = None,
    limit: int = DEFAULT_LIMIT,
    without: str = "",
) -> bytes:
    """A user's public tweets.

    `name` is an id or a username. The newest tweet comes first. Includes replies, but neither
    reposts nor imported tweets. It covers the user's newest 10,000 tweets and reposts. The user's
    RSS feed shows the first page without replies to others.
    """
    viewer_id, author_id = caller.viewer_id, selectors.get_author_id(name)
    if not load_people([author_id], viewer_id=viewer_id).may_see(None, author_id=author_id):
        raise no_such("user")
    find = partial(profiles.public_of_author, author_id, with_replies=without != "replies")
    return serialize_page(read_page(find, viewer_id=viewer_id, cursor=cursor, limit=limit))


@operation("GET", internal=True, scope="read", query=serializers.TagUsesQuery)
def count_tag_uses(caller: OptionalAuth, user_id: str, tags: str) -> Json:
    """Returns how often, and when last, a user has used each of these hashtags in public."""
    author_id = int(user_id)
    if not load_people([author_id], viewer_id=caller.viewer_id).may_see(None, author_id=author_id):
        raise no_such("user")
    uses = profiles.count_tag_uses(author_id, _fold_tags(tags))
    return {
        tag: {"num_tweets": number, "used_at": format_time(created_at(id))}
        for tag, (number, id) in uses.items()
    }


@operation("GET", internal=True, scope="read", query=serializers.TagHistoriesQuery)
def get_tag_histories(caller: OptionalAuth, tags: list[str]) -> Json:
    """Returns the last seven days of each of these folded hashtags, today first."""
    return {
        "histories": {
            tag: [day._asdict() | {"start": int(day.start.timestamp())} for day in days]
            for tag, days in tag_history.read(tags).items()
        }
    }


def _is_blocking(viewer_id: int, user_id: int) -> bool:
    """Returns whether the viewer blocks the user, or the user's domain.

    This calls the accounts service, because the cached relation does not say who blocks whom.
    """
    relation = accounts.get_relations(viewer_id=viewer_id, user_ids=[user_id])[user_id]
    return relation.blocking or relation.domain_blocking


@lists_tweets("GET /tags/{tag}/tweets", id="list_tweets_of_hashtag", query=serializers.HashtagQuery)
def list_of_hashtag(
    caller: OptionalAuth,
    tag: str,
    cursor: Cursor = None,
    limit: int = DEFAULT_LIMIT,
    only: str = "",
    any_of: str = "",
    all_of: str = "",
    none_of: str = "",
    origin: str = "",
    **lower: Unpack[LowerBoundsQuery],
) -> bytes:
    """The tweets with a hashtag.

    The newest comes first. Case and accents do not matter. Posts from other servers are listed only
    if you are signed in.
    """
    folded_tag = require_hashtag(tag)
    if caller.viewer_id is None:
        if origin == "remote":
            return serialize_page(Page([], None))
        origin = "local"
    find: Find = partial(listings.tagged, folded_tag, origin=origin)
    if any_of:
        find = partial(listings.tagged_with_any, {folded_tag, *_fold_tags(any_of)}, origin=origin)
    condition = conditions.of_tags(all_of=_fold_tags(all_of), none_of=_fold_tags(none_of))
    return _serialize_timeline(find, caller, limit, only, condition, cursor=cursor, **lower)


def _fold_tags(tags: str) -> set[str]:
    return {fold(tag.removeprefix("#")) for tag in tags.split(",") if tag}


def _serialize_timeline(
    find: Find,
    caller: OptionalAuth,
    limit: int,
    only_media: str,
    condition: Q,
    **bounds: Unpack[BoundsQuery],
) -> bytes:
    """Returns a public timeline, to which the caller's mutes and muted words apply."""
    return serialize_page(
        read_page(
            find,
            viewer_id=caller.viewer_id,
            is_timeline=True,
            context="public",
            condition=condition & conditions.WITH_MEDIA if only_media else condition,
            limit=limit,
            **bounds,
        )
    )


@operation(
    "GET /search/tags",
    scope="read",
    id="search_hashtags",
    query=serializers.TagsQuery,
    response=serializers.FoundTagsAnswer,
    response_example={"tags": ["snow", "snowboard"], "names": ["snow", "SnowBoard"]},
)
def search_tags(caller: SignedIn, q: str, limit: int = DEFAULT_LIMIT) -> Json:
    """Find hashtags by their beginning.

    Use this for autocompletion. Trending hashtags come first.
    """
    prefix = fold(q.removeprefix("#"))
    trending_tags = [trend.tag for trend in trends.read().values() if trend.tag.startswith(prefix)]
    matches = selectors.find_tags(prefix, viewer_id=caller.viewer_id)
    tags = list(dict.fromkeys([*trending_tags, *matches]))[:limit]
    names = find_spellings(tags, viewer_id=caller.viewer_id)
    return {"tags": tags, "names": [names.get(tag, tag) for tag in tags]}


@operation(
    "GET /search/tags/names",
    scope="read",
    id="name_hashtags",
    query=serializers.TagNamesQuery,
    response=serializers.TagNamesAnswer,
    response_example={"names": ["SnowBoard"]},
)
def name_tags(caller: SignedIn, q: str) -> Json:
    """Spell hashtags as most people write them.

    The names are in the order of `q`. A hashtag that nobody uses is returned unchanged.
    """
    tags = q.split()[: accounts.MAX_TAGS]
    names = find_spellings(set(map(fold, tags)), viewer_id=caller.viewer_id)
    return {"names": [names.get(fold(tag), tag) for tag in tags]}


@operation(
    "GET /trends",
    scope="read",
    response=serializers.TrendsAnswer,
    response_example={"trends": [{"tag": "snow", "name": "Snow", "num_authors": 12}]},
)
def list_trends(caller: OptionalAuth) -> Json:
    """The hashtags that most people use now.

    Counts authors, not tweets. Leaves out sensitive tweets, and the hashtags that you mute.
    """
    trends_by_name = trends.read()
    return {
        "trends": [
            {
                "tag": trends_by_name[name].tag,
                "name": name,
                "num_authors": trends_by_name[name].num_authors,
            }
            for name in drop_muted_hashtags(trends_by_name, viewer_id=caller.viewer_id)
        ]
    }


@lists_tweets("GET /trends/tweets")
def list_trending_tweets(
    caller: OptionalAuth, cursor: Cursor = None, limit: int = DEFAULT_LIMIT
) -> bytes:
    """The tweets that most people like or repost now.

    Returns up to 100 public tweets of the last two days. Their order changes once a minute, so a
    later page may repeat or miss a tweet.
    """
    return _serialize_timeline(trending_tweets.find, caller, limit, "", Q(), cursor=cursor)


@lists_tweets("GET /public", id="list_public_tweets", query=serializers.PublicQuery)
def list_public(
    caller: OptionalAuth,
    cursor: Cursor = None,
    limit: int = DEFAULT_LIMIT,
    only: str = "",
    threads: bool = False,
    **lower: Unpack[LowerBoundsQuery],
) -> bytes:
    """The newest tweets of all.

    Replies and reposts are left out.
    """
    find = partial(listings.public, with_threads=threads, only_media=bool(only))
    return _serialize_timeline(find, caller, limit, only, Q(), cursor=cursor, **lower)


@operation(
    "GET /tweets",
    scope="read",
    query=serializers.TweetLookupQuery,
    response=serializers.TweetLookupAnswer,
    returns=responses.TweetList,
    response_example={"tweets": [TWEET_EXAMPLE]},
)
def look_up_tweets(caller: OptionalAuth, ids: str) -> bytes:
    """Look up several tweets.

    Returns the tweets in the order given, without those that do not exist or that you may not see.
    The id of a repost gives the reposted tweet with `reposted_by`.
    """
    tweets = reveal_blocked_messages(
        read_entries(read_ids(ids), caller.viewer_id), caller.viewer_id
    )
    return b'{"tweets":%b}' % join_json([tweet.json for tweet in tweets if tweet.is_visible])
