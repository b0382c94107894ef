"""Runs `doctor`'s checks of the databases and the disk for a page, which waits only briefly.

The checks run in a thread, and a process has one such thread at most. So a locked table or a
hanging disk costs one thread and its connections, however often the page is loaded.
"""

import logging
import threading
import time
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from django.db import connections

from upkeep.symptoms import Symptom

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise


log = logging.getLogger(__name__)

# Counted from the start of the checks, so a page that finds them hanging does not wait at all.
WAIT_SECONDS = 0.5
# A result that came too late for its page is kept for the next page, for this long.
_MAX_RESULT_AGE_SECONDS = 60.0


@dataclass(frozen=True)
class Problem:
    extent: StrOrPromise  # a sentence with the size of the problem, or ""
    lines: list[str] = field(default_factory=list)  # as `doctor` would print them


@dataclass(frozen=True)
class Health:
    problems: dict[Symptom, Problem]
    is_complete: bool  # False while a check is still running

    @property
    def is_well(self) -> bool:
        return self.is_complete and not self.problems


class _Run(threading.Thread):
    def __init__(self) -> None:
        super().__init__(name="health", daemon=True)
        # Each symptom comes with its extent and its line.
        self.problems: list[tuple[Symptom, StrOrPromise, str]] = []
        self.started_at = time.monotonic()
        self.finished_at = float("inf")

    def run(self) -> None:
        try:
            # It is imported late, because a process that serves no administrator never needs it.
            from upkeep.doctor.from_site import find_problems

            for finding in find_problems():
                line = f"{finding.component}: {finding.text} → {finding.remedy}"
                symptom = finding.symptom or Symptom.FAILED_CHECK
                self.problems.append((symptom, finding.extent, line))
        except Exception:
            log.exception("the checks of the site's health failed")
            self.problems.append((Symptom.FAILED_CHECK, "", "the site's log has the error"))
        finally:
            self.finished_at = time.monotonic()
            connections.close_all()


_lock = threading.Lock()
_unread_run: _Run | None = None


def read_health() -> Health:
    """Returns the problems that the checks have found within `WAIT_SECONDS`."""
    global _unread_run
    with _lock:
        run = _unread_run
        if run is None or time.monotonic() - run.finished_at > _MAX_RESULT_AGE_SECONDS:
            run = _unread_run = _Run()
            run.start()
    run.join(max(0.0, run.started_at + WAIT_SECONDS - time.monotonic()))

    is_complete = not run.is_alive()
    with _lock:
        if is_complete and _unread_run is run:
            _unread_run = None
    problems: dict[Symptom, Problem] = {}
    for symptom, extent, line in run.problems.copy():
        problems.setdefault(symptom, Problem(extent)).lines.append(line)
    return Health(problems, is_complete)
