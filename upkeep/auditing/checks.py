"""The types that all checks share."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from django.db.models import QuerySet

from messaging.worker import workers


@dataclass(frozen=True, slots=True, order=True)
class Finding:
    """One difference. The same difference, found twice, gives equal findings."""

    subject: str  # for example "feed:123" or "tweet 123"
    problem: str  # for example "lacks" or "num_likes"
    id: int = 0  # the subject's id: the timeline's owner, the tweet or the event
    item: int = 0  # the entry or field, where a subject can have several findings
    detail: str = field(default="", compare=False)

    def __str__(self) -> str:
        words = [self.subject, self.problem, str(self.item) if self.item else "", self.detail]
        return " ".join(filter(None, words))


@dataclass(frozen=True, slots=True)
class CheckedPage:
    """One page of a check: the number of units it covers, and its findings."""

    count: int
    findings: Sequence[Finding]


def every_worker(_: Finding) -> Collection[str]:
    return workers()


@dataclass(frozen=True, kw_only=True)
class Check:
    """Compares one part of the system with the databases.

    `find` reads everything, page by page, without locks. While users write, some of its findings
    are caused by events that have not been handled yet. The runner therefore waits for the workers
    that `waits_for` returns, then calls `recheck` until the finding is gone or its time is up.
    `repair` receives the findings that remain.
    """

    name: str
    unit: str
    count: Callable[[], int | None] = lambda: None  # counts all units; None if unknown
    find: Callable[[], Iterator[CheckedPage]]
    recheck: Callable[[Sequence[Finding]], Sequence[Finding]]  # which of the findings remain
    repair: Callable[[Sequence[Finding]], None]
    # The workers whose pending events can cause such a finding, by their names in WORKERS.
    waits_for: Callable[[Finding], Collection[str]] = every_worker
    # The stored content that the finding's repair deletes, such as "files"; "" for derived data.
    deletes: Callable[[Finding], str] = lambda _: ""
    # Returns the total of which a repair may delete only a small share. The default is `count`.
    count_stored: Callable[[], int] | None = None
    # The backend that must carry the databases' site id: "storage" or "index".
    paired_with: str = ""


def pages(rows: QuerySet[Any], size: int, after_id: int = 0) -> Iterator[list[Any]]:
    """Yields the rows in order of id, with one query per page."""
    while page := list(rows.filter(id__gt=after_id).order_by("id")[:size]):
        yield page
        after_id = page[-1].id
