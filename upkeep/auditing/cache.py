"""Cached fragments, compared with the databases."""

from collections.abc import Iterable, Iterator, Sequence

from hydration import audit
from upkeep.auditing.checks import Check, CheckedPage, Finding


def find() -> Iterator[CheckedPage]:
    for names in audit.iter_cached():
        yield CheckedPage(len(names), _findings(audit.find_stale(names)))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    return _findings(audit.find_stale(sorted({finding.subject for finding in findings})))


def repair(findings: Sequence[Finding]) -> None:
    audit.drop_stale((finding.subject, finding.item) for finding in findings)


def _findings(stale_fields: Iterable[tuple[str, int]]) -> list[Finding]:
    return [Finding(name, "is stale", item=field) for name, field in stale_fields]


CHECK = Check(name="cache", unit="fragments", find=find, recheck=recheck, repair=repair)
