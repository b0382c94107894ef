"""Imports lists of people, muted words and followed hashtags."""

from collections.abc import Sequence
from math import ceil

from django.utils import timezone

from archives.importing.outcomes import Outcome
from archives.reading.records import Preference
from grpc_services.clients import imports


def apply(preferences: Sequence[Preference], user_id: int, outcome: Outcome) -> None:
    now, current, asked = timezone.now(), [], []
    for one in preferences:
        if one.until and one.until <= now:
            outcome.report(one, "this word's mute has ended")
            continue
        seconds = ceil((one.until - now).total_seconds()) if one.until else 0
        current.append(one)
        asked.append(
            imports.OldPreference(
                one.kind, one.text, one.whole_word, one.contexts, one.action, seconds
            )
        )
    for one, refusal in zip(current, imports.add_preferences(asked, user_id=user_id), strict=True):
        outcome.add(one, refusal)
