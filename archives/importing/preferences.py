"""Imports lists of people, muted words, followed hashtags and blocked domains."""

from collections.abc import Sequence
from datetime import datetime
from math import ceil

from django.utils import timezone
from django.utils.translation import gettext_noop

from archives.importing.outcomes import Outcome
from archives.reading.records import Preference
from grpc_services.clients import imports

_GUESSED_MESSAGE = gettext_noop(
    "the file is not in UTF-8, so check this name; if it is wrong, delete the list, save the file "
    "as UTF-8 and import it again"
)


def apply(preferences: Sequence[Preference], user_id: int, outcome: Outcome) -> None:
    requests = [
        imports.ImportedPreference(
            preference.kind,
            preference.text,
            preference.whole_word,
            preference.contexts,
            preference.action,
            seconds_until(preference.until),
        )
        for preference in preferences
    ]
    refusals = imports.add_preferences(requests, user_id=user_id)
    for preference, refusal in zip(preferences, refusals, strict=True):
        outcome.add(preference, refusal)
        if preference.is_guessed and not refusal:
            outcome.report(preference, _GUESSED_MESSAGE)


def seconds_until(until: datetime | None) -> int:
    """Returns the seconds until a mute ends, or 0 if it never ends."""
    return max(ceil((until - timezone.now()).total_seconds()), 1) if until else 0
