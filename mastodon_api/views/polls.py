"""Polls. A poll has the id of its status."""

from common.errors import Invalid, no_such
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.statuses import Poll, serialize_poll
from mastodon_api.presentation import get_tweet
from tweets import operations as tweets


@endpoint("GET /api/v1/polls/<status:id>", scope="read:statuses")
def get(call: Call, id: str) -> Poll:
    tweet = get_tweet(id)
    if tweet["poll"] is None:
        raise no_such("poll")
    return serialize_poll(tweet, call.viewer_id, call.site)


@endpoint("POST /api/v1/polls/<status:id>/votes", scope="write:statuses")
def vote(call: Call, id: str) -> Poll:
    """Votes in a poll. The errors use Mastodon's wording, which clients compare."""
    call.require_user()
    poll, choices = get(call, id), call.params.numbers("choices")
    if any(choice >= len(poll["options"]) for choice in choices):
        raise Invalid("The chosen vote option does not exist")
    if poll["own_votes"] or (len(choices) > 1 and not poll["multiple"]):
        raise Invalid("You have already voted on this poll")
    return serialize_poll(tweets.vote(id, choices)["tweet"], call.viewer_id, call.site)
