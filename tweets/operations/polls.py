"""Votes. Polls are posted and edited with their tweets."""

from common.ids import require_id
from operations import responses
from operations.declaring import SignedIn, operation
from tweets import examples, serializers, services
from tweets.presentation import serialize_tweet_response

_EXAMPLE = {
    "options": [{"text": "Skis", "num_votes": 5}, {"text": "Sledge", "num_votes": 3}],
    "num_voters": 8,
    "expires_at": "2026-11-24T07:30:00.000Z",
    "ended": False,
    "multiple": False,
    "hide_totals": False,
    "round": 0,
    "choices": [0],
}


@operation(
    "POST /tweet/{tweet_id}/vote",
    scope="write",
    body=serializers.VoteBody,
    response=serializers.TweetAnswer,
    returns=responses.TweetResponse,
    errors=[403, 409],
    request_example={"choices": [0]},
    response_example=examples.tweet_response("vote counted", poll=_EXAMPLE),
)
def vote(caller: SignedIn, tweet_id: str, choices: list[int], round: int | None = None) -> bytes:
    """Vote in a poll.

    Sending the same vote twice counts it once. A different vote, or a vote after the poll has
    ended, is refused (409). The author cannot vote (403). Nobody can see who voted.
    """
    viewer_id = caller.viewer_id
    tweet = services.vote(
        tweet_id=require_id(tweet_id, "tweet"), user_id=viewer_id, choices=choices, round=round
    )
    return serialize_tweet_response("vote counted", tweet, viewer_id=viewer_id)
