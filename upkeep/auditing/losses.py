"""Keeps a repair from deleting more than a small share of the users' content.

Damage on that scale is more likely an operator's mistake, such as a storage that is only half
copied.
"""

from collections import Counter
from collections.abc import Sequence

from upkeep.auditing.checks import Check, Finding

MAX_PERCENT = 5


class MassDeletion(Exception):
    """A repair would delete too much. The error message says how much."""


class DeletionGuard:
    """Holds back the findings whose repair deletes something, until the check has finished."""

    def __init__(self, check: Check) -> None:
        self._check = check
        self._counts: Counter[str] = Counter()
        self._total: int | None = None
        self._held_findings: list[Finding] = []

    def hold_back(self, findings: Sequence[Finding]) -> list[Finding]:
        """Holds back the findings whose repair deletes content, and returns the rest."""
        deletions = [finding for finding in findings if self._check.deletes(finding)]
        self._counts.update(map(self._check.deletes, deletions))
        if deletions and not self._exceeds_limit():
            self._held_findings += deletions
        return [finding for finding in findings if not self._check.deletes(finding)]

    def release(self) -> list[Finding]:
        """Returns the findings that were held back. Raises `MassDeletion` if there are too many."""
        if self._counts and self._exceeds_limit():
            summary = " and ".join(f"{kind} ({count:,})" for kind, count in self._counts.items())
            raise MassDeletion(
                f"the repair would delete {summary}, as listed above. That is over {MAX_PERCENT}% "
                f"of the site's {self._check.unit} ({self._total:,})"
            )
        return self._held_findings

    def _exceeds_limit(self) -> bool:
        if self._total is None:
            self._total = (self._check.count_stored or self._check.count)() or 0
        return self._counts.total() * 100 > self._total * MAX_PERCENT
