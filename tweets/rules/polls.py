"""The rules of a poll: how it starts, accepts a vote, and changes. Nothing here does I/O."""

from collections.abc import Collection
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Required, TypedDict

from django.utils import timezone
from django.utils.translation import gettext as _

from common.errors import Conflict, Invalid, Malformed
from grpc_services.clients import polls
from grpc_services.clients.polls import DEFAULT_SECONDS, Poll
from grpc_services.domain.constants import MAX_POLL_OPTIONS, MIN_POLL_OPTIONS


class PollRequest(TypedDict, total=False):
    """The `poll` of a request."""

    options: Required[list[str]]
    expires_in: int  # seconds
    multiple: bool
    hide_totals: bool
    shows_voters: bool


def start_poll(request: PollRequest) -> Poll:
    return Poll(
        options=tuple(request["options"]),
        votes=(0,) * len(request["options"]),
        expires_at=_after(request.get("expires_in", DEFAULT_SECONDS)),
        multiple=request.get("multiple", False),
        hide_totals=request.get("hide_totals", False),
        shows_voters=request.get("shows_voters", False),
    )


def change_poll(poll: Poll | None, request: PollRequest, *, has_remote_votes: bool) -> Poll:
    """Applies an edit, keeping omitted fields.

    The votes survive a new expiry, and options that are added at the end. Other changes reset
    them. So do added options after a remote vote, because other servers then ask again.
    """
    if poll is None:
        raise Invalid.of_field("poll", _("the tweet has no poll; post a new tweet with one"))
    if request.get("shows_voters", poll.shows_voters) != poll.shows_voters:
        raise Invalid.of_field("poll", _("cannot change `shows_voters`; post a new poll instead"))
    if poll.shows_voters and request.get("hide_totals"):
        raise Invalid.of_field("poll", _("cannot have `hide_totals`, because it shows who voted"))
    new_poll = replace(
        poll,
        options=tuple(request["options"]),
        multiple=request.get("multiple", poll.multiple),
        hide_totals=request.get("hide_totals", poll.hide_totals),
    )
    kept_options = new_poll.options[: len(poll.options)]
    if not has_remote_votes and replace(new_poll, options=kept_options) == poll:
        num_added = len(new_poll.options) - len(poll.options)
        new_poll = replace(new_poll, votes=poll.votes + (0,) * num_added)
    elif new_poll != poll:
        new_poll = reset_poll(new_poll)
    if "expires_in" in request:
        new_poll = replace(new_poll, expires_at=_after(request["expires_in"]))
    if new_poll != poll and is_over(poll):
        raise Invalid.of_field("poll", _("has ended, so it cannot be changed"))
    return new_poll


def reset_poll(poll: Poll) -> Poll:
    return replace(poll, votes=(0,) * len(poll.options), num_voters=0, round=poll.round + 1)


def is_unseen_reset(before: Poll, after: Poll) -> bool:
    """Returns whether other servers would miss this reset, and so refuse a second vote."""
    return after.round != before.round and asks_the_same(before, after)


def asks_the_same(poll: Poll, other: Poll) -> bool:
    return (poll.options, poll.multiple) == (other.options, other.multiple)


def is_over(poll: Poll) -> bool:
    return not poll.is_open


def check_open(poll: Poll) -> None:
    if is_over(poll):
        raise Conflict(_("the poll has ended"))


def check_vote(poll: Poll, choices: Collection[int]) -> None:
    check_open(poll)
    if max(choices) >= len(poll.options):
        raise Invalid.of_field(
            "choices", _("must be from 0 to %(limit)s") % {"limit": len(poll.options) - 1}
        )
    if len(choices) > 1 and not poll.multiple:
        raise Invalid.of_field("choices", _("this poll takes one choice"))


def check_remote_poll(dumped_poll: str) -> None:
    """Refuses a poll from federation that could not be shown, or could not store a vote."""
    try:
        poll = polls.load(dumped_poll)
    except AttributeError, KeyError, TypeError, ValueError:
        # Only programs get this error.
        raise Malformed("poll is unreadable") from None
    if poll and not MIN_POLL_OPTIONS <= len(poll.options) == len(poll.votes) <= MAX_POLL_OPTIONS:
        # Only programs get this error.
        raise Malformed(f"poll needs {MIN_POLL_OPTIONS} to {MAX_POLL_OPTIONS} options with votes")


def count_vote(poll: Poll, choices: Collection[int], delta: int) -> Poll:
    """Adds or removes one user's vote. Counts are clamped at zero, since they may have drifted."""
    votes = (max(n + delta, 0) if option in choices else n for option, n in enumerate(poll.votes))
    return replace(poll, votes=tuple(votes), num_voters=max(poll.num_voters + delta, 0))


def _after(seconds: int) -> datetime:
    return timezone.now() + timedelta(seconds=seconds)
