"""`make test`: runs the tests on the real servers and on embedded backends.

Starts the four servers unless they are running, and stops the servers that it started, even after a
failure or an interrupt. Where the servers can't be had, it runs the tests that need none.
"""

import argparse
import os
import signal
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from shutil import get_terminal_size
from tempfile import TemporaryDirectory
from typing import BinaryIO

from deploy.local.cores import count_cores
from deploy.local.errors import DeployError, ServersUnavailable
from deploy.local.interrupts import Interrupted, raise_on_interrupts
from deploy.results import Results, summarise
from deploy.services import lifecycle, programs

ROOT = Path(__file__).resolve().parents[1]
PYTEST = [
    *(sys.executable, "-m", "pytest", "--tb=short", "-rN"),
    *("-n", "auto", "--max-worker-restart=0"),  # a new worker would have no data of its own
]
COVERAGE = [sys.executable, "-m", "coverage"]
REAL, EMBEDDED = "on the real servers", "on embedded backends"


def main() -> int:
    arguments = _parse_arguments()
    raise_on_interrupts()
    try:
        with ExitStack() as stack:
            problem = None if arguments.no_services else _start_servers(stack, arguments.full)
            runs = plan(is_full=arguments.full, has_servers=problem is None)
            results = test(runs, at_once=not arguments.full, has_coverage=arguments.coverage)
    except Interrupted as error:
        return error.exit_status
    except (DeployError, OSError) as error:
        print(f"make test: {error}", file=sys.stderr)
        return 1
    print("", *summarise(results, without_servers=problem), sep="\n")
    return 1 if any(run.failures for run in results.values()) else 0


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m deploy.test", description=__doc__)
    parser.add_argument(
        "--no-services",
        action="store_true",
        help="do not start or stop the servers: they are running",
    )
    parser.add_argument(
        "--full",
        action="store_true",
        help="also the long tests, many generated examples, and all tests on embedded backends",
    )
    parser.add_argument(
        "--coverage",
        action="store_true",
        help="report the coverage of all runs together, which takes half as long again",
    )
    return parser.parse_args()


def _start_servers(stack: ExitStack, is_full: bool) -> str | None:
    """Keeps them running until `stack` closes. If they can't be had, returns the reason."""
    try:
        stack.enter_context(lifecycle.running(is_full=is_full))
    except ServersUnavailable as error:
        if programs.is_ci():
            raise
        print(f"make test: {error}", flush=True)
        return str(error)
    return None


def plan(*, is_full: bool, has_servers: bool) -> dict[str, list[str]]:
    """The arguments of each run of pytest."""
    full = ["--full"] if is_full else []
    real = ["--ds", "settings.test", *full, *_ignore("boundaries", "released")]
    embedded = ["--ds", "settings.test_embedded", *full]
    if not has_servers:
        return {EMBEDDED: embedded}
    if is_full:
        return {REAL: real, EMBEDDED: embedded}
    # The short runs share the cores. The one on the real servers has three fifths of the work.
    cores = count_cores()
    real += [*_ignore("browser", "chaos"), f"--maxprocesses={cores + 1}"]
    embedded += [*_ignore("chaos", "e2e", "integration", "stack"), "-m", "embedded or demo"]
    return {REAL: real, EMBEDDED: [*embedded, f"--maxprocesses={cores // 2 + 1}"]}


def _ignore(*folders: str) -> list[str]:
    """A run takes no test from these folders, and each worker would import them."""
    return [f"--ignore=tests/{folder}" for folder in folders]


def test(runs: dict[str, list[str]], *, at_once: bool, has_coverage: bool) -> dict[str, Results]:
    """Runs that start at once fill each other's waits. Their outputs still follow each other."""
    results = {}
    with TemporaryDirectory() as temporary, ExitStack() as stack:
        folders = {name: Path(temporary, str(number)) for number, name in enumerate(runs)}

        @cache
        def start(name: str) -> Child:
            folder = folders[name]
            folder.mkdir()
            command, environment = [*PYTEST, *runs[name], f"--results={folder}/results.json"], {}
            if has_coverage:
                command += ["--cov", "--cov-report="]
                environment["COVERAGE_FILE"] = f"{temporary}/.coverage.{folder.name}"
            return stack.enter_context(running(command, folder / "output", **environment))

        for name in runs if at_once else ():
            start(name)
        for name, arguments in runs.items():
            print(f"\nTests {name}: pytest {' '.join(arguments)}", flush=True)
            status = start(name).follow()
            results[name] = Results.read(folders[name] / "results.json", status=status)
        if has_coverage:
            for words in (["combine", "--quiet", temporary], ["report"]):
                subprocess.run([*COVERAGE, *words], cwd=ROOT, check=False)
    return results


@dataclass(frozen=True)
class Child:
    process: "subprocess.Popen[bytes]"
    output: BinaryIO

    def follow(self) -> int:
        """Prints its output from the beginning until it ends. Returns its exit status."""
        while True:
            with suppress(subprocess.TimeoutExpired):
                self.process.wait(0.5)
            status = self.process.returncode
            sys.stdout.buffer.write(self.output.read())
            sys.stdout.buffer.flush()
            if status is not None:
                return status


@contextmanager
def running(command: Sequence[str], log: Path, **environment: str) -> Iterator[Child]:
    """Runs the command in its own session, so that an interrupt reaches it once, from here."""
    # Tests start hundreds of processes. Without byte code each would compile the project again.
    environment = {**os.environ, "PYTHONDONTWRITEBYTECODE": "", **environment}
    if sys.stdout.isatty():
        environment = {"PY_COLORS": "1", "COLUMNS": str(get_terminal_size().columns), **environment}
    with log.open("wb") as file:
        process = subprocess.Popen(
            command, cwd=ROOT, env=environment, stdout=file, stderr=file, start_new_session=True
        )
    with log.open("rb") as output:
        child = Child(process, output)
        try:
            yield child
        finally:
            while process.poll() is None:
                with suppress(Interrupted, OSError):  # the next interrupt is passed on, too
                    os.killpg(process.pid, signal.SIGINT)
                    process.wait()
                    child.follow()


if __name__ == "__main__":
    sys.exit(main())
