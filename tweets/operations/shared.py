"""Helpers for the operations that list tweets."""

from typing import Unpack

from common.http.pagination import PageQuery
from hydration.shapes.tweets import TWEET_EXAMPLE
from operations import responses
from operations.declaring import Declare, Options, operation
from tweets import examples, serializers

type Cursor = str | None


def lists_tweets(route: str, **options: Unpack[Options]) -> Declare[responses.TweetPage]:
    """Declares an operation that responds with a page of tweets."""
    defaults: Options = {
        "scope": "read",
        "query": PageQuery,
        "response": serializers.TweetsAnswer,
        "response_example": examples.page(TWEET_EXAMPLE),
    }
    return operation(route, returns=responses.TweetPage, **(defaults | options))
