"""Converts between the form fields of poll_fields.html and the API's `poll` object."""

from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from common.errors import Invalid
from grpc_services.domain.constants import MAX_POLL_OPTIONS, MIN_POLL_OPTIONS
from hydration.shapes import Json
from operations.json_types import Tweet
from tweets import operations as tweets

_OPTION_FIELDS = tuple(f"poll_{number}" for number in range(1, MAX_POLL_OPTIONS + 1))
_FLAGS: Final = ("multiple", "hide_totals")


class VotesAtStake(NamedTuple):
    """The votes that an edit resets, once its author has confirmed that."""

    num_voters: int = 0
    can_be_kept: bool = False  # true if the author may keep them instead
    must_be_kept: bool = False  # true if other servers would not let their people vote again


def read_poll(form: Mapping[str, Any]) -> Json | None:
    """Returns the form's poll, or None if no option is filled in. The operation validates it."""
    options = [text for name in _OPTION_FIELDS if (text := form.get(name, "").strip())]
    if not options:
        return None
    poll: Json = {"options": options} | {name: bool(form.get(f"poll_{name}")) for name in _FLAGS}
    if form.get("poll_shows_voters"):
        poll["shows_voters"] = True
    if seconds := form.get("poll_expires_in"):
        poll["expires_in"] = int(seconds) if seconds.isdecimal() and len(seconds) < 10 else seconds
    return poll


def check_poll(poll: Json | None) -> None:
    """Rejects the usual mistakes, with friendlier messages than the API's."""
    if poll and len(poll["options"]) < MIN_POLL_OPTIONS:
        problem = ngettext(
            "a poll needs at least %(num)s option",
            "a poll needs at least %(num)s options",
            MIN_POLL_OPTIONS,
        )
        raise Invalid.of_field("poll", problem % {"num": MIN_POLL_OPTIONS})
    if poll and len(set(poll["options"])) < len(poll["options"]):
        raise Invalid.of_field("poll", _("the options of a poll must differ"))
    if poll and poll.get("shows_voters") and poll["hide_totals"]:
        raise Invalid.of_field("poll", _("a poll that shows who voted cannot hide its results"))


def editable_poll(tweet: Tweet) -> Json | None:
    """Returns the tweet's poll in the format of an edit, or None if it has no open poll."""
    poll = tweet.get("poll")
    if not poll or poll["ended"]:
        return None
    options = [option["text"] for option in poll["options"]]
    fields: Json = {"options": options} | {name: poll[name] for name in _FLAGS}
    return fields | {"shows_voters": True} if poll["shows_voters"] else fields


def find_votes_at_stake(
    tweet: Tweet, new_poll: Json | None, *, is_new_question: bool
) -> VotesAtStake:
    """Predicts `tweets.rules.polls.change_poll`, and adds the rule for a new text.

    A new text resets a secret poll, because its voters cannot change their votes. After a remote
    person has voted, only a change that other servers see in the options resets it.
    """
    poll, current_poll = tweet["poll"], editable_poll(tweet)
    if not (poll and current_poll and new_poll):
        return VotesAtStake()
    if poll["shows_voters"]:  # options that are added at the end keep the votes
        new_poll = new_poll | {"options": new_poll["options"][: len(poll["options"])]}
    changed = {name for name in ("options", *_FLAGS) if new_poll.get(name) != current_poll[name]}
    if not (changed or is_new_question):
        return VotesAtStake()
    if changed <= {"hide_totals"} and _has_remote_votes(tweet):
        # The operation refuses a change of `hide_totals`, so the page need not ask.
        num_voters = 0 if changed else poll["num_voters"]
        return VotesAtStake(num_voters, can_be_kept=True, must_be_kept=True)
    return VotesAtStake(poll["num_voters"], can_be_kept=poll["shows_voters"] and not changed)


def _has_remote_votes(tweet: Tweet) -> bool:
    is_possible = settings.FEDERATION != "off"
    return is_possible and bool(tweets.find_remote_votes(tweet["id"])["has_remote_votes"])
