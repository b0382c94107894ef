"""The results of pytest's runs, and the summary with which `make test` ends."""

import json
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Self

# This is no failure, because a folder may have tests for only one kind of backend.
_NO_TESTS_STATUS = 5


@dataclass(frozen=True)
class Results:
    """The results of one pytest run."""

    passed: int = 0
    failures: list[str] = field(default_factory=list)  # each test with its error
    skips: list[str] = field(default_factory=list)  # the reason of each skipped test
    need_servers: int = 0  # the number of tests left out because they need the real servers

    def write(self, file: Path) -> None:
        file.write_text(json.dumps(asdict(self)))

    @classmethod
    def read(cls, file: Path, *, status: int) -> Self:
        """Reads the results. If pytest failed without a failed test, that is added as a failure."""
        results = cls(**json.loads(file.read_text())) if file.exists() else cls()
        if status not in (0, _NO_TESTS_STATUS) and not results.failures:
            results.failures.append(f"pytest ended with exit status {status}: see above")
        return results


def has_passed(runs: Mapping[str, Results]) -> bool:
    """Returns whether any test passed, and none failed."""
    return any(run.passed for run in runs.values()) and not any(
        run.failures for run in runs.values()
    )


def summarise(
    runs: Mapping[str, Results], *, without_servers: str | None = None, notes: Sequence[str] = ()
) -> list[str]:
    """Returns the lines of the summary. `without_servers` says why the servers are missing.

    The notes come before the closing line.
    """
    skips = Counter(reason for run in runs.values() for reason in run.skips)
    failures = [f"FAILED {name}: {test}" for name, run in runs.items() for test in run.failures]
    lines = [*(f"{count} skipped: {reason}" for reason, count in skips.items()), *failures]
    skipped = skips.total()
    if without_servers is not None:
        missed = sum(run.need_servers for run in runs.values())
        skipped += missed
        lines += [
            f"{missed} tests did not run, because they need PostgreSQL, Redis, RabbitMQ and "
            "Elasticsearch. The others ran on embedded backends only.",
            f"Reason: {without_servers}",
        ]
    passed = sum(run.passed for run in runs.values())
    return [*lines, *notes, f"{passed} passed, {len(failures)} failed, {skipped} skipped"]
