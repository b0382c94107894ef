"""`make test`: tests on the real servers, on embedded parts, and of processes.

Starts the four servers unless they are running, and stops the servers that it started, even after a
failure or an interrupt.
"""

import argparse
import os
import shutil
import subprocess
import sys
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from tempfile import TemporaryDirectory, TemporaryFile
from typing import IO

from deploy.local.interrupts import Interrupted, ignore_interrupts, raise_on_interrupts

ROOT = Path(__file__).resolve().parents[1]
SERVICES = [sys.executable, "-m", "deploy.services"]
PYTEST = [sys.executable, "-m", "pytest"]
EMBEDDED = [*PYTEST, "--ds", "settings.test_embedded"]
REAL = [*PYTEST, "--ds", "settings.test"]
COVERAGE = [sys.executable, "-m", "coverage"]
MEASURED = ["--cov", "--cov-report="]


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m deploy.test", description=__doc__)
    parser.add_argument(
        "--no-services",
        action="store_true",
        help="do not start or stop the servers: they are running",
    )
    parser.add_argument(
        "--full",
        action="store_true",
        help="also the long tests, many generated examples, and all unit tests on embedded parts",
    )
    parser.add_argument(
        "--coverage",
        action="store_true",
        help="report the coverage of all runs together, which takes half as long again",
    )
    arguments = parser.parse_args()

    raise_on_interrupts()
    starts_servers = False
    try:
        if not arguments.no_services and run([*SERVICES, "status"], is_quiet=True) != 0:
            if run([*SERVICES, "start"]) != 0:
                return 1
            starts_servers = True
        return test(is_full=arguments.full, has_coverage=arguments.coverage)
    except Interrupted as error:
        return error.exit_status
    finally:
        if starts_servers:
            ignore_interrupts()
            run([*SERVICES, "stop"])


def plan(*, is_full: bool) -> list[dict[str, list[str]]]:
    """The stages, each with a command for each of two cores.

    The stack has data of its own, but waits for the unit tests, which reconfigure the servers.
    """
    full = ["--full"] if is_full else []
    real, embedded = [*REAL, *full], [*EMBEDDED, *full]
    different = [] if is_full else ["-m", "embedded or demo"]
    others = [f"--ignore=tests/{name}" for name in ("unit", "boundaries", "stack")]
    return [
        {
            "of units on the real servers": [*real, "tests/unit"],
            "on embedded parts": [*embedded, *different],  # with --full also tests/chaos
        },
        {"of flows on the real servers": [*real, *others], "of the stack": [*real, "tests/stack"]},
    ]


def test(*, is_full: bool, has_coverage: bool) -> int:
    with TemporaryDirectory() as folder:
        statuses = []
        for runs in plan(is_full=is_full):
            statuses += run_together(runs, coverage=Path(folder) if has_coverage else None)
        if has_coverage:
            run([*COVERAGE, "combine", "--quiet", folder])
            run([*COVERAGE, "report"])
    return next((status for status in statuses if status), 0)  # that of a killed run is negative


def run_together(runs: dict[str, list[str]], *, coverage: Path | None) -> list[int]:
    """Shows the output of the first run at once, and that of each other one at its end."""
    with ExitStack() as stack:
        outputs = [None, *(stack.enter_context(TemporaryFile()) for _ in range(len(runs) - 1))]
        running: list[subprocess.Popen[bytes]] = []
        statuses = []
        try:
            for (name, command), output in zip(runs.items(), outputs, strict=True):
                file = coverage / f".coverage.{name}" if coverage else None
                running.append(start(command, coverage=file, output=output))
            for name, process, output in zip(runs, running, outputs, strict=True):
                print(f"\ntests {name}", flush=True)
                statuses.append(wait(process))
                if output is not None:
                    output.seek(0)
                    shutil.copyfileobj(output, sys.stdout.buffer)
                    sys.stdout.flush()
        except Interrupted as error:
            for process in running:
                if process.poll() is None:
                    process.send_signal(error.number)
                    process.wait()
            raise
    return statuses


def run(command: Sequence[str], *, is_quiet: bool = False) -> int:
    return wait(start(command, output=subprocess.DEVNULL if is_quiet else None))


def start(
    command: Sequence[str], *, coverage: Path | None = None, output: IO[bytes] | int | None = None
) -> subprocess.Popen[bytes]:
    """In its own session, so that an interrupt reaches it once, from this process."""
    # Tests start hundreds of processes. Without byte code each would compile the project again.
    environment = {**os.environ, "PYTHONDONTWRITEBYTECODE": ""}
    if coverage is not None:
        command = [*command, *MEASURED]
        environment["COVERAGE_FILE"] = str(coverage)
    return subprocess.Popen(
        command, cwd=ROOT, env=environment, start_new_session=True, stdout=output, stderr=output
    )


def wait(process: subprocess.Popen[bytes]) -> int:
    interrupted: Interrupted | None = None
    status: int | None = None
    while status is None:
        try:
            status = process.wait()
        except Interrupted as error:
            interrupted = error
            process.send_signal(error.number)
    if interrupted:
        raise interrupted
    return status


if __name__ == "__main__":
    sys.exit(main())
