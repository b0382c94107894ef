"""Votes. Polls are posted and edited with their tweets."""

from collections.abc import Sequence
from functools import partial

from common.errors import no_such
from common.http.filtered_pages import Bounds, fill_page
from common.http.pagination import DEFAULT_LIMIT, PageQuery, serialize_cursors
from common.ids import require_id
from common.times import format_time
from grpc_services.clients import groups
from grpc_services.clients.participants import CastVote
from grpc_services.domain.named_polls import digest_question
from hydration.people import serialize_people
from hydration.shapes import Json
from hydration.shapes.users import USER_EXAMPLE
from operations import responses
from operations.declaring import SignedIn, operation
from tweets import examples, permissions, selectors, serializers, services
from tweets.operations.shared import Cursor
from tweets.presentation import serialize_tweet_response
from tweets.selectors import polls

_MAX_BATCH_SIZE = 300  # voters in one query
_EXAMPLE = {
    "options": [{"text": "Skis", "num_votes": 5}, {"text": "Sledge", "num_votes": 3}],
    "num_voters": 8,
    "expires_at": "2026-11-24T07:30:00.000Z",
    "ended": False,
    "multiple": False,
    "hide_totals": False,
    "shows_voters": False,
    "round": 0,
    "choices": [0],
}
_VOTER_EXAMPLE = {
    "choices": [0],
    "voted_at": "2026-11-23T09:10:00.000Z",
    "is_by_mail": False,
    "is_outdated": False,
    "is_outsider": False,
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
def vote(
    caller: SignedIn,
    tweet_id: str,
    choices: list[int],
    round: int | None = None,
    shows_voters: bool | None = None,
) -> bytes:
    """Vote in a poll.

    Sending the same vote twice counts it once. A vote after the poll has ended is refused (409).
    With the poll's `shows_voters`, its readers see your vote, a new vote replaces the old one, and
    the author may vote. Any other poll is secret: a different vote is refused (409), and the author
    cannot vote (403).
    """
    viewer_id = caller.viewer_id
    tweet = services.vote(
        tweet_id=require_id(tweet_id, "tweet"),
        user_id=viewer_id,
        choices=choices,
        round=round,
        expects_secrecy=shows_voters is False,
    )
    return serialize_tweet_response("vote counted", tweet, viewer_id=viewer_id)


@operation(
    "DELETE /tweet/{tweet_id}/vote",
    scope="write",
    response=serializers.TweetAnswer,
    returns=responses.TweetResponse,
    errors=[409],
    response_example=examples.tweet_response(
        "vote withdrawn", poll=_EXAMPLE | {"shows_voters": True, "choices": []}
    ),
)
def withdraw_vote(caller: SignedIn, tweet_id: str) -> bytes:
    """Withdraw one's vote.

    The poll must be open and have `shows_voters` (409). Having no vote in it is no error.
    """
    viewer_id = caller.viewer_id
    tweet = services.withdraw_vote(tweet_id=require_id(tweet_id, "tweet"), user_id=viewer_id)
    return serialize_tweet_response("vote withdrawn", tweet, viewer_id=viewer_id)


@operation(
    "GET /tweet/{tweet_id}/voters",
    scope="read",
    query=PageQuery,
    response=serializers.VotersAnswer,
    returns=responses.VoterPage,
    response_example={"users": [USER_EXAMPLE | _VOTER_EXAMPLE], "next": None},
)
def list_voters(
    caller: SignedIn, tweet_id: str, cursor: Cursor = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """Who voted in a poll, and for what.

    The oldest account comes first. A poll without `shows_voters` is secret (404).
    """
    viewer_id = caller.viewer_id
    tweet = selectors.get_visible_tweet(require_id(tweet_id, "tweet"), viewer_id=viewer_id)
    if not (tweet.poll and tweet.poll.shows_voters):
        raise no_such("list of voters")

    question, group_id = digest_question(tweet), tweet.group_id
    member_ids = set(groups.get_member_ids([group_id]).get(group_id, ()) if group_id else ())

    def serialize(voters: Sequence[CastVote]) -> list[Json | None]:
        users = serialize_people([voter.user_id for voter in voters], viewer_id=viewer_id)
        by_id = {int(user["id"]): user for user in users}
        return [
            by_id[voter.user_id] | describe(voter) if voter.user_id in by_id else None
            for voter in voters
        ]

    def describe(voter: CastVote) -> Json:
        return {
            "choices": list(voter.choices),
            "voted_at": voter.voted_at and format_time(voter.voted_at),
            "is_by_mail": voter.is_by_mail,
            "is_outdated": voter.is_outdated(question),
            "is_outsider": bool(tweet.group_id) and voter.user_id not in member_ids,
        }

    find = partial(polls.list_voters, tweet.id, round=tweet.poll.round)
    page = fill_page(
        find, serialize, bounds=Bounds.read(cursor=cursor), limit=limit, max_rows=_MAX_BATCH_SIZE
    )
    return {"users": page.items, **serialize_cursors(page)}


@operation("GET", internal=True, scope="read", query=serializers.TweetIdQuery, is_counted=False)
def find_remote_votes(caller: SignedIn, tweet_id: str) -> Json:
    """Returns whether somebody on another server has voted. Only the poll's author may ask."""
    tweet = selectors.get_visible_tweet(require_id(tweet_id, "tweet"), viewer_id=caller.viewer_id)
    permissions.edit_tweet.check(user_id=caller.viewer_id, author_id=tweet.user_id)
    return {"has_remote_votes": bool(tweet.poll and polls.has_remote_voter(tweet.id, tweet.poll))}
