"""Runs the checks and separates real differences from pending events."""

import time
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import batched

from django.conf import settings

from messaging.draining import wait_until_drained
from messaging.worker import workers
from upkeep.auditing import (
    archives,
    cache,
    chats,
    counters,
    dead_letters,
    deletions,
    derived,
    factors,
    federation,
    index,
    link_previews,
    media,
    moderation,
    notifications,
    outbox,
    polls,
    revocations,
    timelines,
)
from upkeep.auditing.checks import Check, Finding
from upkeep.auditing.losses import DeletionGuard

# The outbox comes first: a lost event causes other differences, and publishing it repairs them.
_CHECKS: tuple[Check, ...] = (
    outbox.CHECK,
    dead_letters.CHECK,
    federation.CHECK,  # its repair may delete accounts and follows
    deletions.CHECK,
    moderation.CHECK,
    counters.CHECK,
    derived.HASHTAGS,
    derived.THREADS,
    polls.CHECK,
    chats.CHECK,
    notifications.CHECK,
    media.CHECK,
    link_previews.CHECK,  # after media, whose repair may remove an image
    archives.CHECK,
    timelines.CHECK,
    index.CHECK,
    cache.CHECK,
    revocations.CHECK,
    factors.CHECK,
)

# At most this many findings are held in memory before they are rechecked.
_MAX_SUSPECTS = 5000
_FIRST_PAUSE_SECONDS = 0.5


@dataclass(frozen=True, kw_only=True)
class Result:
    """Rechecked findings."""

    damage: Sequence[Finding]
    remaining: Sequence[Finding]  # the damage that was not repaired
    uncertain: Sequence[Finding]  # differences that pending events may explain


def list_checks() -> list[Check]:
    is_off = settings.FEDERATION == "off"
    return [check for check in _CHECKS if not (is_off and check is federation.CHECK)]


def run(
    check: Check,
    *,
    seconds: float,
    repair: bool,
    report_progress: Callable[[int], object],
    allow_mass_deletion: bool = False,
) -> Iterator[Result]:
    """Runs one check. `report_progress` receives the number of units after each page.

    For each batch of findings, it waits up to `seconds` for pending events, and then rechecks for
    up to `seconds`. If the repair would delete too much, no stored content is deleted, and
    `MassDeletion` is raised after the last result.
    """
    guard = DeletionGuard(check)
    for suspects in _find_suspects(check, report_progress):
        damage, uncertain = _classify(check, suspects, seconds)
        remaining = damage
        if repair:
            remaining = _repair(check, damage if allow_mass_deletion else guard.hold_back(damage))
        yield Result(damage=damage, remaining=remaining, uncertain=uncertain)
    for held_findings in batched(guard.release(), _MAX_SUSPECTS):
        # Recheck before deleting, because the findings may be hours old.
        confirmed_findings = _recheck_until_certain(check, held_findings, 0)
        yield Result(damage=[], remaining=_repair(check, confirmed_findings), uncertain=[])


def _find_suspects(
    check: Check, report_progress: Callable[[int], object]
) -> Iterator[list[Finding]]:
    suspects: list[Finding] = []
    for page in check.find():
        suspects += page.findings
        report_progress(page.count)
        if len(suspects) >= _MAX_SUSPECTS:
            yield suspects
            suspects = []
    if suspects:
        yield suspects


def _classify(
    check: Check, suspects: Sequence[Finding], seconds: float
) -> tuple[list[Finding], list[Finding]]:
    """Splits the suspects into real damage and differences that pending events may explain."""
    names = {name for suspect in suspects for name in check.waits_for(suspect)}
    queues = [worker.queue for name, worker in workers().items() if name in names]
    are_handled = not queues or wait_until_drained(queues, seconds)
    findings = _recheck_until_certain(check, suspects, seconds)
    damage = [finding for finding in findings if are_handled or not check.waits_for(finding)]
    return damage, sorted(set(findings) - set(damage))


def _repair(check: Check, damage: Sequence[Finding]) -> list[Finding]:
    """Repairs the damage, and returns the findings that remain afterwards."""
    if not damage:
        return []
    check.repair(damage)
    return list(check.recheck(damage))


def _recheck_until_certain(
    check: Check, suspects: Sequence[Finding], seconds: float
) -> list[Finding]:
    """Returns the suspects that every recheck finds again. The pauses between rechecks double."""
    deadline = time.monotonic() + seconds
    pause = _FIRST_PAUSE_SECONDS
    findings = set(suspects)
    while True:
        findings = {finding for finding in check.recheck(list(findings)) if finding in findings}
        remaining_seconds = deadline - time.monotonic()
        if not findings or remaining_seconds <= 0:
            return sorted(findings)
        time.sleep(min(pause, remaining_seconds))
        pause *= 2
