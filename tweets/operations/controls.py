"""An author's control over the replies to a tweet and over its quotes."""

from common.ids import require_id
from hydration.shapes import Json
from operations import responses
from operations.declaring import SignedIn, operation
from tweets import examples, serializers
from tweets.presentation import serialize_tweet_response
from tweets.services import controls


@operation(
    "PATCH /tweet/{tweet_id}/policy",
    scope="write",
    id="change_tweet_policy",
    body=serializers.PolicyBody,
    response=serializers.TweetAnswer,
    returns=responses.TweetResponse,
    errors=[403],
    request_example={"reply_policy": "followers"},
    response_example=examples.tweet_response("policy changed", reply_policy="followers"),
)
def change_policy(caller: SignedIn, /, tweet_id: str, **policies: str) -> bytes:
    """Change who may reply to one's tweet, or who may quote it.

    This is not an edit. Existing replies and quotes stay.
    """
    id, viewer_id = require_id(tweet_id, "tweet"), caller.viewer_id
    tweet = controls.change_policies(tweet_id=id, user_id=viewer_id, **policies)
    return serialize_tweet_response("policy changed", tweet, viewer_id=viewer_id)


@operation(
    "DELETE /tweet/{tweet_id}/quotes/{quote_id}",
    scope="write",
    response=serializers.MessageAnswer,
    errors=[403],
    response_example={"message": "quote detached"},
)
def detach_quote(caller: SignedIn, tweet_id: str, quote_id: str) -> Json:
    """Take one's tweet out of a quote.

    The quote keeps its own text, and gets `quote_detached`. This is final, notifies nobody, and
    also works under a block.
    """
    viewer_id = caller.viewer_id
    tweet = controls.get_controlled_tweet(require_id(tweet_id, "tweet"), user_id=viewer_id)
    controls.detach_quote(
        quote_id=require_id(quote_id, "quote"), user_id=viewer_id, tweet_id=tweet.id
    )
    return {"message": "quote detached"}


@operation("POST", internal=True, scope="write", body=serializers.DetachBody)
def leave_quote(caller: SignedIn, quote_id: str) -> None:
    """Works like `detach_quote`, for a page that knows only the quote."""
    controls.detach_quote(quote_id=int(quote_id), user_id=caller.viewer_id)
