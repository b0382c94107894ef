"""Lists about one tweet: its versions, quotes, likes and reposts."""

from collections.abc import Sequence
from functools import partial
from typing import Unpack

import orjson

from common.http.filtered_pages import Bounds, LowerBoundsQuery, fill_page
from common.http.pagination import (
    DEFAULT_LIMIT,
    BoundedQuery,
    PageQuery,
    read_cursor,
    serialize_cursors,
)
from common.ids import require_id
from grpc_services.clients import accounts
from hydration.fields import example
from hydration.people import serialize_people
from hydration.read import load_people
from hydration.shapes import Json
from hydration.visibility import audience_of
from operations import responses
from operations.declaring import OptionalAuth, operation
from tweets import examples, selectors, serializers
from tweets.operations.shared import Cursor, lists_tweets
from tweets.pages import read_page
from tweets.presentation import serialize_page, serialize_versions
from tweets.reply_trees import read_context
from tweets.selectors import listings
from tweets.selectors.threads import Kind, Reactor

_MAX_BATCH_SIZE = 300  # users in one query


@operation(
    "GET /tweet/{tweet_id}/history",
    scope="read",
    id="list_versions",
    query=PageQuery,
    response=serializers.VersionsAnswer,
    returns=responses.VersionPage,
    response_example={"versions": [example(serializers.VERSION)], "next": None},
)
def get_history(
    caller: OptionalAuth, tweet_id: str, cursor: Cursor = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """The versions of a tweet.

    The newest version comes first. A recipient who was added by an edit cannot read the versions
    from before that edit.
    """
    viewer_id = caller.viewer_id
    tweet = selectors.get_readable_tweet(require_id(tweet_id, "tweet"), viewer_id=viewer_id)
    return serialize_versions(
        selectors.list_versions(tweet, viewer_id=viewer_id, cursor=read_cursor(cursor), limit=limit)
    )


@operation(
    "GET /tweet/{tweet_id}/likes",
    scope="read",
    query=PageQuery,
    response=serializers.PeopleAnswer,
    returns=responses.UserPage,
    response_example=examples.PEOPLE,
)
def list_likes(
    caller: OptionalAuth, tweet_id: str, cursor: Cursor = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """Who likes a tweet.

    The most recent comes first.
    """
    return _list_people("likes", caller, tweet_id, cursor, limit)


@operation(
    "GET /tweet/{tweet_id}/reposts",
    scope="read",
    query=PageQuery,
    response=serializers.PeopleAnswer,
    returns=responses.UserPage,
    response_example=examples.PEOPLE,
)
def list_reposts(
    caller: OptionalAuth, tweet_id: str, cursor: Cursor = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """Who reposted a tweet.

    The most recent comes first. A locked account, or one whose repost is private, is listed only
    for its followers and the tweet's author.
    """
    return _list_people("reposts", caller, tweet_id, cursor, limit)


def _list_people(
    kind: Kind, caller: OptionalAuth, tweet_id: str, cursor: Cursor, limit: int
) -> Json:
    viewer_id = caller.viewer_id
    tweet = selectors.get_visible_tweet(require_id(tweet_id, "tweet"), viewer_id=viewer_id)

    def serialize(rows: Sequence[Reactor]) -> list[Json | None]:
        users = serialize_people([row.user_id for row in rows], viewer_id=viewer_id)
        by_id = {int(user["id"]): user for user in users}
        if kind == "reposts":
            private_ids = {row.user_id for row in rows if row.is_private}
            ids = [id for id, user in by_id.items() if user["locked"] or id in private_ids]
            people = load_people(ids, viewer_id=viewer_id)
            for id in ids:
                is_private = id in private_ids
                if not people.may_name_reposter(id, author_id=tweet.user_id, is_private=is_private):
                    del by_id[id]
        return [by_id.get(row.user_id) for row in rows]

    find = partial(selectors.list_reactors, tweet.id, kind=kind)
    page = fill_page(
        find, serialize, bounds=Bounds.read(cursor=cursor), limit=limit, max_rows=_MAX_BATCH_SIZE
    )
    return {"users": page.items, **serialize_cursors(page)}


@lists_tweets("GET /tweet/{tweet_id}/quotes", query=BoundedQuery, response=serializers.QuotesAnswer)
def list_quotes(
    caller: OptionalAuth,
    tweet_id: str,
    cursor: Cursor = None,
    limit: int = DEFAULT_LIMIT,
    **lower: Unpack[LowerBoundsQuery],
) -> bytes:
    """The tweets that quote a tweet.

    The newest comes first.
    """
    viewer_id = caller.viewer_id
    tweet = selectors.get_visible_tweet(require_id(tweet_id, "tweet"), viewer_id=viewer_id)
    find = partial(listings.quotes_of, tweet.id)
    page = read_page(
        find, viewer_id=viewer_id, context="public", cursor=cursor, limit=limit, **lower
    )
    if viewer_id != tweet.user_id:
        return serialize_page(page)
    # A block must not keep the author from detaching a quote that they could otherwise read.
    hidden_quotes = selectors.get_tweets(page.hidden_ids)
    gone_ids = accounts.find_hidden({quote.user_id for quote in hidden_quotes}).user_ids
    ids = [
        str(quote.id)
        for quote in hidden_quotes
        if ((audience := audience_of(quote)) is None or viewer_id in audience.recipient_ids)
        and quote.user_id not in gone_ids
    ]
    return serialize_page(page, unavailable=orjson.dumps(ids))


@operation(
    "GET",
    internal=True,
    scope="read",
    query=serializers.TweetIdQuery,
    returns=responses.ContextResponse,
)
def get_context(caller: OptionalAuth, tweet_id: str) -> Json:
    """Returns a tweet's ancestors, and its descendants in reading order."""
    tweet = selectors.get_thread_position(require_id(tweet_id, "tweet"))
    return read_context(tweet, viewer_id=caller.viewer_id)
