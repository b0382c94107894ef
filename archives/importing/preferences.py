"""Imports lists of people, muted words and followed hashtags."""

from collections.abc import Sequence
from datetime import datetime
from math import ceil

from django.utils import timezone

from archives.importing.outcomes import Outcome
from archives.reading.records import Preference
from grpc_services.clients import imports


def apply(preferences: Sequence[Preference], user_id: int, outcome: Outcome) -> None:
    asked = [
        imports.ImportedPreference(
            one.kind, one.text, one.whole_word, one.contexts, one.action, duration_to(one.until)
        )
        for one in preferences
    ]
    refusals = imports.add_preferences(asked, user_id=user_id)
    for one, refusal in zip(preferences, refusals, strict=True):
        outcome.add(one, refusal)


def duration_to(until: datetime | None) -> int:
    """The seconds that are left of a mute; 0 means for ever."""
    return max(ceil((until - timezone.now()).total_seconds()), 1) if until else 0
