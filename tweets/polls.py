"""The rules of a poll: how it starts, takes a vote, and changes. Nothing here reads or writes."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Required, TypedDict

from django.utils import timezone

from common.errors import Conflict, Invalid
from grpc_services.clients.polls import USUAL_SECONDS, Poll


class AskedPoll(TypedDict, total=False):
    """The `poll` of a request."""

    options: Required[list[str]]
    expires_in: int  # seconds
    multiple: bool
    hide_totals: bool


def start_poll(asked: AskedPoll) -> Poll:
    return Poll(
        options=tuple(asked["options"]),
        votes=(0,) * len(asked["options"]),
        expires_at=_after(asked.get("expires_in", USUAL_SECONDS)),
        multiple=asked.get("multiple", False),
        hide_totals=asked.get("hide_totals", False),
    )


def change_poll(poll: Poll | None, asked: AskedPoll) -> Poll:
    """Fields that the request lacks stay. Any change but that of the time resets the votes."""
    if poll is None:
        raise Invalid.of_field("poll", "the tweet has no poll; post a new tweet with one")
    changed = replace(
        poll,
        options=tuple(asked["options"]),
        multiple=asked.get("multiple", poll.multiple),
        hide_totals=asked.get("hide_totals", poll.hide_totals),
    )
    if changed != poll:
        changed = reset_poll(changed)
    if "expires_in" in asked:
        changed = replace(changed, expires_at=_after(asked["expires_in"]))
    if changed != poll and is_over(poll):
        raise Invalid.of_field("poll", "has ended, so it cannot be changed")
    return changed


def reset_poll(poll: Poll) -> Poll:
    return replace(poll, votes=(0,) * len(poll.options), num_voters=0, round=poll.round + 1)


def is_over(poll: Poll) -> bool:
    """True from its time on, also before the relay has ended it."""
    return poll.ended or poll.expires_at <= timezone.now()


def check_vote(poll: Poll, choices: Collection[int]) -> None:
    if is_over(poll):
        raise Conflict("the poll has ended")
    if max(choices) >= len(poll.options):
        raise Invalid.of_field("choices", f"must be from 0 to {len(poll.options) - 1}")
    if len(choices) > 1 and not poll.multiple:
        raise Invalid.of_field("choices", "this poll takes one choice")


def count_vote(poll: Poll, choices: Collection[int], delta: int) -> Poll:
    """Adds or subtracts one voter, but not below zero, since a number may have drifted."""
    votes = (max(n + delta, 0) if option in choices else n for option, n in enumerate(poll.votes))
    return replace(poll, votes=tuple(votes), num_voters=max(poll.num_voters + delta, 0))


def _after(seconds: int) -> datetime:
    return timezone.now() + timedelta(seconds=seconds)
