"""The RPCs of `tweet_service.proto` that imports call."""

from typing import get_args

import grpc
from rest_framework.exceptions import ValidationError

from common.errors import Malformed, NotFound
from common.http.exceptions import to_service_error
from common.http.serializers import validate
from common.ids import require_id
from common.times import from_ms
from grpc_services.attributes import Attributes, attributes_of
from grpc_services.clients.imports import KNOWN_TWEET, MAX_LINES, TWEET_KEY_PATTERN, ImportedTweet
from grpc_services.domain.constants import EVERYONE, QuotePolicy, ReplyPolicy, Visibility
from grpc_services.generated import tweet_service_pb2 as pb
from grpc_services.mapping import Mapper
from grpc_services.requests import check_size, read_ids, read_option
from tweets.selectors import origins
from tweets.serializers import BookmarkBody
from tweets.services import marks
from tweets.services.importing import saving

_MAX_TIME_MS = 2**43  # far in the future, but still a valid date on every system
_ATTRIBUTES = Mapper(Attributes, pb.OldTweetStruct)


class ImportServicer:
    def ImportTweets(
        self, request: pb.ImportTweetsReq, context: grpc.ServicerContext
    ) -> pb.ImportTweetsRes:
        check_size("tweets", request.tweets)
        refusals, unquoted = saving.import_tweets(
            [*map(_read_tweet, request.tweets)], user_id=require_id(request.user_id, "user")
        )
        return pb.ImportTweetsRes(refusals=refusals, unquoted=unquoted)

    def FindImported(
        self, request: pb.FindImportedReq, context: grpc.ServicerContext
    ) -> pb.FindImportedRes:
        check_size("keys", request.keys)
        ids_by_key = origins.find_known(
            [*map(_read_key, request.keys)], user_id=require_id(request.user_id, "user")
        )
        known_tweets = origins.describe_known(ids_by_key)
        return pb.FindImportedRes(
            keys=list(ids_by_key),
            without_pictures=[tweet.key for tweet in known_tweets if not tweet.media_ids],
            tweets=map(KNOWN_TWEET.to_proto, known_tweets),
        )

    def ImportBookmarks(
        self, request: pb.ImportBookmarksReq, context: grpc.ServicerContext
    ) -> pb.ImportBookmarksRes:
        check_size("tweet_ids", request.tweet_ids, MAX_LINES)
        user_id = require_id(request.user_id, "user")
        folders = request.folders or [""] * len(request.tweet_ids)
        if len(folders) != len(request.tweet_ids):
            raise Malformed("folders: must be as many as tweet_ids")
        bookmarks = zip(request.tweet_ids, folders, strict=True)
        return pb.ImportBookmarksRes(refusals=[_bookmark(*pair, user_id) for pair in bookmarks])


def _bookmark(tweet_id: str, folder: str, user_id: int) -> str:
    try:
        folder = validate(BookmarkBody, {"folder": folder})["folder"]
        marks.bookmark_imported(require_id(tweet_id, "tweet"), folder, user_id=user_id)
    except ValidationError as error:
        return str(to_service_error(error))
    except NotFound as error:
        return error.message
    return ""


def _read_key(key: str) -> str:
    if not TWEET_KEY_PATTERN.fullmatch(key):
        raise Malformed(f"key: must match {TWEET_KEY_PATTERN.pattern}")
    return key


def _read_tweet(tweet: pb.OldTweetStruct) -> ImportedTweet:
    if not tweet.key:
        raise Malformed("key: must not be empty")
    return ImportedTweet(
        key=_read_key(tweet.key),
        created_at=from_ms(min(max(tweet.created_at_ms, 0), _MAX_TIME_MS)),
        content=tweet.content,
        visibility=read_option("visibility", tweet.visibility, get_args(Visibility)),
        parent_key=_read_key(tweet.parent_key),
        quote_key=_read_key(tweet.quote_key),
        media_ids=read_ids("media_ids", tweet.media_ids),
        alias=_read_key(tweet.alias),
        parent_url=tweet.parent_url if tweet.HasField("parent_url") else None,
        parent_name=tweet.parent_name,
        quote_url=tweet.quote_url,
        pin_number=tweet.pin_number,
        reply_policy=read_option(
            "reply_policy", tweet.reply_policy or EVERYONE, get_args(ReplyPolicy)
        ),
        quote_policy=read_option(
            "quote_policy", tweet.quote_policy or EVERYONE, get_args(QuotePolicy)
        ),
        **attributes_of(_ATTRIBUTES.from_proto(tweet)),
    )
