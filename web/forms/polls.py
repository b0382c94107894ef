"""Converts between the form fields of poll_fields.html and the API's `poll` object."""

from collections.abc import Mapping
from typing import Any, Final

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
    if poll and len(poll["options"]) < (1 if poll.get("shows_voters") else MIN_POLL_OPTIONS):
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


def count_votes_at_stake(tweet: Tweet, new_poll: Json | None) -> int:
    """Counts the voters whose votes `tweets.rules.polls.change_poll` would reset."""
    poll, current_poll = tweet["poll"], editable_poll(tweet)
    if not (poll and current_poll and new_poll and poll["num_voters"]):
        return 0
    changed = {name for name in ("options", *_FLAGS) if new_poll.get(name) != current_poll[name]}
    only_adds = new_poll["options"][: len(poll["options"])] == current_poll["options"]
    if changed == {"options"} and only_adds:
        resets = _has_remote_votes(tweet)
    elif changed == {"hide_totals"}:
        resets = not _has_remote_votes(tweet)  # otherwise the operation refuses the edit
    else:
        resets = bool(changed)
    return poll["num_voters"] if resets else 0


def _has_remote_votes(tweet: Tweet) -> bool:
    is_possible = settings.FEDERATION != "off"
    return is_possible and bool(tweets.find_remote_votes(tweet["id"])["has_remote_votes"])
