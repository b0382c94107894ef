"""Decides who sees the results of a poll. All output of polls goes through `serialize_poll`."""

from collections.abc import Sequence
from typing import Any, NamedTuple

from common.times import format_time
from grpc_services.clients.polls import NO_END, Poll
from grpc_services.clients.tweets import Tweet


class Ballot(NamedTuple):
    """A viewer's vote in one round of a poll."""

    round: int = 0
    is_author: bool = False
    choices: Sequence[int] = ()


NO_BALLOT = Ballot()


def find_ballot(tweet: Tweet, viewer_id: int | None) -> Ballot | None:
    """Returns the ballot of the viewer for whom the tweet was read, or None without a poll."""
    if tweet.poll is None:
        return None
    return Ballot(tweet.poll.round, tweet.user_id == viewer_id, tweet.choices)


def may_see_results(poll: Poll, ballot: Ballot) -> bool:
    if poll.ended or poll.shows_voters:
        return True
    return not poll.hide_totals and (ballot.is_author or bool(ballot.choices))


def serialize_poll(poll: Poll, ballot: Ballot = NO_BALLOT) -> dict[str, Any]:
    """Returns the API's JSON, which `hydration.shapes.tweets.PollSerializer` describes."""
    has_results = may_see_results(poll, ballot)
    return {
        "options": [
            {"text": text, "num_votes": votes if has_results else None}
            for text, votes in zip(poll.options, poll.votes, strict=True)
        ],
        "num_voters": poll.num_voters,
        "expires_at": format_time(poll.expires_at),
        "ended": poll.ended,
        "multiple": poll.multiple,
        "hide_totals": poll.hide_totals,
        "shows_voters": poll.shows_voters,
        "round": poll.round,
        "choices": list(ballot.choices),
        **({"endless": True} if poll.expires_at == NO_END else {}),
    }
