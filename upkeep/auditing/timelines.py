"""Timelines in Redis, compared with the database."""

from collections.abc import Iterable, Iterator, Sequence

from feed.repair import differences, rebuilding
from feed.storage import keys, reads
from upkeep.auditing.checks import Check, CheckedPage, Finding


def find() -> Iterator[CheckedPage]:
    for user_id in reads.iter_materialised():
        yield CheckedPage(1, _compare(user_id))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    return [finding for user_id in _owners(findings) for finding in _compare(user_id)]


def repair(findings: Sequence[Finding]) -> None:
    for user_id in _owners(findings):
        rebuilding.rebuild(user_id)


def _compare(user_id: int) -> list[Finding]:
    difference = differences.compare(user_id)
    subject = keys.timeline(user_id)
    return [
        *(Finding(subject, "lacks", user_id, entry) for entry in difference.missing),
        *(Finding(subject, "has a surplus entry:", user_id, entry) for entry in difference.surplus),
        *(
            Finding(subject, "has out of order:", user_id, entry)
            for entry in difference.out_of_order
        ),
    ]


def _owners(findings: Iterable[Finding]) -> list[int]:
    return sorted({finding.id for finding in findings})


CHECK = Check(
    name="timelines",
    unit="timelines",
    count=lambda: None,
    find=find,
    recheck=recheck,
    repair=repair,
)
