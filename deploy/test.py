"""`make test` and `make test-system`: run the tests that `deploy/runs.py` gives to each.

Starts the four servers unless they are running, and stops the servers that it started, even after a
failure or an interrupt. Where the servers are unavailable, it runs the tests that need none.
"""

import argparse
import os
import signal
import subprocess
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy.local.errors import DeployError, ServersUnavailable
from deploy.local.interrupts import Interrupted, raise_on_interrupts
from deploy.results import Results, summarise
from deploy.runs import EMBEDDED, ROOT, Collection, Run, collect_in_background, plan
from deploy.services import lifecycle, programs
from deploy.services.needs import EXTRA_PROGRAMS, LONG_TEST_PROGRAMS, SERVER_PROGRAMS

PYTEST = [
    *(sys.executable, "-m", "pytest", "--tb=short", "-rN"),
    *("-n", "auto", "--max-worker-restart=0"),  # a replacement worker would lack its own stores
]
COVERAGE = [sys.executable, "-m", "coverage"]
# Tests start hundreds of processes. Without cached byte code, each process would compile the
# project again.
_WITH_BYTE_CODE = {"PYTHONDONTWRITEBYTECODE": ""}
# The programs that each run needs beside the four servers. tests/chaos starts servers of its own,
# so the full run needs their programs even where Docker runs the four.
_PROGRAMS_BY_RUN = {
    Run.QUICK: (),
    Run.SYSTEM: EXTRA_PROGRAMS,
    Run.FULL: (*EXTRA_PROGRAMS, *LONG_TEST_PROGRAMS, *SERVER_PROGRAMS, *programs.CLIENTS),
}


def main() -> int:
    arguments = _parse_arguments()
    selected_run = Run.FULL if arguments.full else Run.SYSTEM if arguments.system else Run.QUICK
    raise_on_interrupts()
    try:
        with ExitStack() as counting, ExitStack() as servers:
            problem = None if arguments.no_services else _start_servers(servers, selected_run)
            system_tests: list[Collection] = []
            # Count the system tests while the servers stop, because the cores are idle then.
            if selected_run is Run.QUICK:
                servers.callback(lambda: system_tests.extend(_collect_system_tests(counting)))
            runs = plan(selected_run, has_servers=problem is None)
            results = test(runs, has_coverage=arguments.coverage, stop_servers=servers.close)
            notes = [describe_system_tests(system_tests)] if system_tests else []
    except Interrupted as error:
        return error.exit_status
    except (DeployError, OSError) as error:
        print(f"{selected_run.value}: {error}", file=sys.stderr)
        return 1
    print("", *summarise(results, without_servers=problem, notes=notes), sep="\n")
    return 1 if any(run.failures for run in results.values()) else 0


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m deploy.test", description=__doc__)
    parser.add_argument(
        "--no-services",
        action="store_true",
        help="do not start or stop the servers: they are running",
    )
    parser.add_argument(
        "--system",
        action="store_true",
        help="run the tests of browsers, proxies, processes and stored formats instead",
    )
    parser.add_argument(
        "--full",
        action="store_true",
        help="run all tests: also the long ones, with many generated examples, on both backends",
    )
    parser.add_argument(
        "--coverage",
        action="store_true",
        help="report the coverage of all runs together, which takes half as long again",
    )
    return parser.parse_args()


def _start_servers(stack: ExitStack, selected_run: Run) -> str | None:
    """Runs the servers until `stack` closes. If they are unavailable, returns the reason."""
    try:
        stack.enter_context(lifecycle.running(_PROGRAMS_BY_RUN[selected_run]))
    except ServersUnavailable as error:
        if programs.is_ci():
            raise
        print(f"{selected_run.value}: {error}", flush=True)
        return str(error)
    return None


def _collect_system_tests(stack: ExitStack) -> list[Collection]:
    return [
        stack.enter_context(collect_in_background(arguments, os.environ | _WITH_BYTE_CODE))
        for arguments in plan(Run.SYSTEM).values()
    ]


def describe_system_tests(collections: Sequence[Collection]) -> str:
    """Returns the line that tells a user of `make test` about the other tests."""
    try:
        count = sum(len(collection.list_tests()) for collection in collections)
    except DeployError as error:
        return f"`{Run.SYSTEM.value}` will fail, because {error}"
    return (
        f"`{Run.SYSTEM.value}` has {count} more tests: "
        "of browsers, proxies, processes, stored formats and embedded backends."
    )


def test(
    runs: dict[str, list[str]], *, has_coverage: bool, stop_servers: Callable[[], None]
) -> dict[str, Results]:
    """Runs the tests. Stops the servers as soon as the remaining runs do not need them."""
    results = {}

    def try_to_stop() -> None:
        try:
            stop_servers()
        except (DeployError, OSError) as error:  # the summary must still be printed
            results["to stop the servers"] = Results(failures=[str(error)])

    with TemporaryDirectory() as folder:
        for number, (name, arguments) in enumerate(runs.items()):
            print(f"\nTests {name}: pytest {' '.join(arguments)}", flush=True)
            file = Path(folder, f"results-{number}.json")
            command, environment = [*PYTEST, *arguments, f"--results={file}"], {}
            if has_coverage:
                command += ["--cov", "--cov-report="]
                environment["COVERAGE_FILE"] = f"{folder}/.coverage.{number}"
            status = run(command, environment, on_start=try_to_stop if name == EMBEDDED else None)
            results[name] = Results.read(file, status=status)
        if EMBEDDED not in runs:
            try_to_stop()
        if has_coverage:
            run([*COVERAGE, "combine", "--quiet", folder])
            run([*COVERAGE, "report"])
    return results


def run(
    command: Sequence[str],
    environment: Mapping[str, str] | None = None,
    *,
    on_start: Callable[[], None] | None = None,
) -> int:
    """Runs the command in its own session, and forwards interrupts so that each arrives once.

    Calls `on_start` when the command has started.
    """
    environment = {**os.environ, **_WITH_BYTE_CODE, **(environment or {})}
    process = subprocess.Popen(command, cwd=ROOT, env=environment, start_new_session=True)
    try:
        if on_start:
            on_start()
        return process.wait()
    except BaseException:
        while process.poll() is None:
            with suppress(Interrupted, ProcessLookupError):  # the next interrupt is passed on, too
                os.killpg(process.pid, signal.SIGINT)
                process.wait()
        raise


if __name__ == "__main__":
    sys.exit(main())
