"""The calls by which users export and import their own tweets and bookmarks."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from typing import get_args

from rest_framework.exceptions import ValidationError

from common.errors import Malformed, NotFound
from common.http.exceptions import to_service_error
from common.http.serializers import validate
from common.ids import require_id
from common.times import from_ms, to_ms
from grpc_services.clients import imports
from grpc_services.clients.imports import (
    TWEET_KEY_PATTERN,
    ImportedBookmark,
    ImportedTweet,
    ImportResult,
    KnownTweet,
)
from grpc_services.domain.constants import QuotePolicy, ReplyPolicy, Visibility
from grpc_services.own_data import serve_own_data
from grpc_services.requests import check_option
from tweets.selectors import origins
from tweets.selectors.own_data import OWN_DATA
from tweets.serializers import BookmarkBody
from tweets.services import marks
from tweets.services.importing import saving

_MAX_TIME_MS = 2**43  # far in the future, but still a valid date on every system

serve_own_data("tweets", OWN_DATA)


@imports.add_tweet_batch.implement
def add_tweet_batch(batch: Sequence[ImportedTweet], *, user_id: int) -> ImportResult:
    return saving.import_tweets([*map(_clean_tweet, batch)], user_id=user_id)


@imports.describe_keys.implement
def describe_keys(keys: Collection[str], *, user_id: int) -> dict[str, KnownTweet | None]:
    _check_keys(keys)
    ids_by_key = origins.find_known(keys, user_id=user_id)
    tweets_by_key = {tweet.key: tweet for tweet in origins.describe_known(ids_by_key)}
    return {key: tweets_by_key.get(key) for key in ids_by_key}


@imports.add_bookmarks.implement
def add_bookmarks(bookmarks: Sequence[ImportedBookmark], *, user_id: int) -> list[str]:
    return [_add_bookmark(bookmark, user_id) for bookmark in bookmarks]


def _add_bookmark(bookmark: ImportedBookmark, user_id: int) -> str:
    try:
        folder = validate(BookmarkBody, {"folder": bookmark.folder})["folder"]
        marks.bookmark_imported(require_id(bookmark.tweet_id, "tweet"), folder, user_id=user_id)
    except ValidationError as error:
        return str(to_service_error(error))
    except NotFound as error:
        return error.message
    return ""


def _clean_tweet(tweet: ImportedTweet) -> ImportedTweet:
    """Checks the keys and options, and cuts the time to milliseconds, as all tweets have it."""
    if not tweet.key:
        raise Malformed("key: must not be empty")
    _check_keys((tweet.key, tweet.alias, tweet.parent_key, tweet.quote_key))
    check_option("visibility", tweet.visibility, get_args(Visibility))
    check_option("reply_policy", tweet.reply_policy, get_args(ReplyPolicy))
    check_option("quote_policy", tweet.quote_policy, get_args(QuotePolicy))
    return replace(tweet, created_at=from_ms(min(max(to_ms(tweet.created_at), 0), _MAX_TIME_MS)))


def _check_keys(keys: Iterable[str]) -> None:
    if not all(map(TWEET_KEY_PATTERN.fullmatch, keys)):
        raise Malformed(f"key: must match {TWEET_KEY_PATTERN.pattern}")
