"""`make test` and `make test-system`: run the tests that `deploy/runs.py` gives to each.

Starts the four servers unless they are running, and stops the servers that it started, even after a
failure or an interrupt. Where the servers are unavailable, it runs the tests that need none.
"""

import argparse
import os
import shlex
import signal
import subprocess
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from deploy import runs
from deploy.local.errors import DeployError, ServersUnavailable
from deploy.local.interrupts import Interrupted, raise_on_interrupts
from deploy.results import Results, has_passed, summarise
from deploy.runs import EMBEDDED, REAL, ROOT, Run
from deploy.services import lifecycle, programs
from deploy.services.compose import NO_DOCKER_MESSAGE, is_docker_available

PYTEST = [
    *(sys.executable, "-m", "pytest", "--tb=short", "-rN"),
    *("-n", "auto", "--max-worker-restart=0"),  # a replacement worker would lack its own stores
]
COVERAGE = [sys.executable, "-m", "coverage"]
# Tests start hundreds of processes. Without cached byte code, each process would compile the
# project again.
_WITH_BYTE_CODE = {"PYTHONDONTWRITEBYTECODE": ""}
_OTHER_RUNS_NOTE = (
    "This run has the guide's tests and the core tests. docs/testing.md describes the others:",
    "  make test APP=tweets   the tests of one service or folder",
    "  make test APP=all      the tests of all services",
    "  make test-system       browsers, proxies, processes and stored formats",
    "  make test FULL=1       everything, with the long tests; PART=browser runs one part",
)


def main() -> int:
    arguments = parse_arguments()
    command = "make test-system" if arguments.system else "make test"
    raise_on_interrupts()
    try:
        planned_runs, problem = plan(arguments), None
        if all(run.part == runs.DOCKER_PART for run in planned_runs) and not is_docker_available():
            print(f"{command}: skipped: {NO_DOCKER_MESSAGE}")
            return 0
        with ExitStack() as servers:
            if not arguments.no_services and (problem := _prepare(planned_runs, servers)):
                print(f"{command}: {problem}", flush=True)
                planned_runs = plan(arguments, has_servers=False)
            results = test(
                planned_runs, has_coverage=arguments.coverage, stop_servers=servers.close
            )
    except Interrupted as error:
        return error.exit_status
    except (DeployError, OSError) as error:
        print(f"{command}: {error}", file=sys.stderr)
        return 1
    is_core = planned_runs == runs.plan_core(has_servers=problem is None)
    notes = _OTHER_RUNS_NOTE if is_core else ()
    print("", *summarise(results, without_servers=problem, notes=notes), sep="\n")
    return 0 if has_passed(results) else 1


def parse_arguments(words: Sequence[str] | None = None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python -m deploy.test", description=__doc__)
    parser.add_argument(
        "--no-services",
        action="store_true",
        help="do not start or stop the servers: they are running",
    )
    parser.add_argument(
        "--app",
        type=_split_names,
        default=[],
        help="run the tests of these services or folders, such as `tweets,feed`, or of `all`",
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
        "--part",
        type=_split_names,
        default=[],
        help=f"run only these parts of --full: {', '.join(runs.PARTS)}",
    )
    parser.add_argument(
        "--coverage",
        action="store_true",
        help="report the coverage of all runs together, which takes half as long again",
    )
    return parser.parse_args(words)


def _split_names(text: str) -> list[str]:
    return list(dict.fromkeys(text.replace(",", " ").split()))


def plan(arguments: argparse.Namespace, *, has_servers: bool = True) -> list[Run]:
    """Returns the runs that the arguments ask for. Raises DeployError for an unknown name."""
    if arguments.app and arguments.part:
        raise DeployError("give either APP or PART")
    runs.check_app_names(arguments.app)
    if arguments.app and "all" not in arguments.app:
        return runs.plan_apps(arguments.app, is_full=arguments.full, has_servers=has_servers)
    if arguments.full or arguments.part:
        return runs.plan_parts(arguments.part, has_servers=has_servers)
    if arguments.system:
        return runs.plan_system(has_servers=has_servers)
    if arguments.app:
        return runs.plan_all_apps(has_servers=has_servers)
    return runs.plan_core(has_servers=has_servers)


def _prepare(planned_runs: Sequence[Run], stack: ExitStack) -> str | None:
    """Installs the programs of the runs, and runs the servers that they need until `stack` closes.

    If the servers are unavailable, returns the reason.
    """
    names = list(dict.fromkeys(name for run in planned_runs for name in run.programs))
    if all(run.backends is EMBEDDED for run in planned_runs):
        lifecycle.install_for_tests(names)
        return None
    try:
        stack.enter_context(lifecycle.running(names))
    except ServersUnavailable as error:
        if programs.is_ci():
            raise
        return str(error)
    return None


def test(
    planned_runs: Sequence[Run], *, has_coverage: bool, stop_servers: Callable[[], None]
) -> dict[str, Results]:
    """Runs the tests. Stops the servers as soon as the remaining runs do not need them."""
    results = {}

    def try_to_stop() -> None:
        try:
            stop_servers()
        except (DeployError, OSError) as error:  # the summary must still be printed
            results["to stop the servers"] = Results(failures=[str(error)])

    with TemporaryDirectory() as folder:
        for number, run in enumerate(planned_runs):
            print(f"\nTests {run.name}: pytest {shlex.join(run.arguments)}", flush=True)
            file = Path(folder, f"results-{number}.json")
            command, environment = [*PYTEST, *run.arguments, f"--results={file}"], {}
            if has_coverage:
                command += ["--cov", "--cov-report="]
                environment["COVERAGE_FILE"] = f"{folder}/.coverage.{number}"
            on_start = try_to_stop if run.backends is EMBEDDED else None
            status = execute(command, environment, on_start=on_start)
            results[run.name] = Results.read(file, status=status)
        if planned_runs[-1].backends is REAL:
            try_to_stop()
        if has_coverage:
            execute([*COVERAGE, "combine", "--quiet", folder])
            execute([*COVERAGE, "report"])
    return results


def execute(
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
