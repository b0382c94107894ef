"""The findings of a check, and the comparisons that several checks make."""

import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from django.conf import settings

from messaging.worker import Worker
from upkeep.program import PROGRAM
from upkeep.symptoms import Symptom

if TYPE_CHECKING:
    from django_stubs_ext import StrOrPromise


TIMEOUT_SECONDS = 3.0  # how long a check waits for a server's response


@dataclass(frozen=True)
class Finding:
    component: str
    text: str
    remedy: str = ""
    is_warning: bool = False  # True if the operator may have intended this state
    # The admin's words for it, if they differ from those of its check in `from_site.py`
    symptom: Symptom | None = field(default=None, compare=False)
    # A sentence that tells the admin how large the problem is. It is lazy, because the checks run
    # in a thread without the reader's language.
    extent: StrOrPromise = field(default="", compare=False)

    @property
    def is_problem(self) -> bool:
        return bool(self.remedy) and not self.is_warning


def compare_clock(component: str, read: Callable[[], float]) -> Finding:
    """Compares the server's clock with this machine's at the middle of the round trip.

    The expiry of access tokens and the order of ids depend on synchronized clocks.
    """
    started_at = time.time()
    server_time = read()
    skew = server_time - (started_at + time.time()) / 2
    if abs(skew) <= settings.CLOCK_SKEW_SECONDS:
        return Finding(component, f"clock {skew:+.3f} s")
    return Finding(
        component,
        f"its clock differs from this machine's by {skew:+.1f} s",
        "run NTP on both machines",
    )


def parse_version(version: str) -> tuple[int, int]:
    major, minor = version.split(".")[:2]
    return int(major), int(minor)


def check_version(
    component: str,
    name: str,
    version: str,
    lowest: tuple[int, int],
    *,
    below: tuple[int, int] | None = None,
) -> Finding:
    parsed_version = parse_version(version)
    is_supported = lowest <= parsed_version and (below is None or parsed_version < below)
    requirement = f"{lowest[0]}.{lowest[1]} or newer" + (f", below {below[0]}" if below else "")
    return Finding(component, f"{name} {version}", "" if is_supported else f"install {requirement}")


def check_dead_letters(worker: Worker, count: int) -> Iterator[Finding]:
    if count:
        remedy = f"{PROGRAM} dead_letters show {worker.queue}"
        yield Finding(worker.queue, f"{count} dead letters", remedy, symptom=Symptom.FAILED_WORK)
