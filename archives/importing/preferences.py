"""Imports lists of people, muted words, followed hashtags and blocked domains."""

from collections.abc import Sequence
from datetime import datetime
from math import ceil

from django.utils import timezone

from archives.importing.outcomes import Outcome
from archives.reading.records import Preference
from grpc_services.clients import imports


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


def seconds_until(until: datetime | None) -> int:
    """Returns the seconds until a mute ends, or 0 if it never ends."""
    return max(ceil((until - timezone.now()).total_seconds()), 1) if until else 0
