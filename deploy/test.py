"""`make test`: runs the tests on the real servers, and then on embedded backends.

Starts the four servers unless they are running, and stops the servers that it started, even after a
failure or an interrupt. Where the servers can't be had, it runs the tests that need none.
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
from deploy.services import lifecycle, programs

ROOT = Path(__file__).resolve().parents[1]
PYTEST = [
    *(sys.executable, "-m", "pytest", "--tb=short", "-rN"),
    *("-n", "auto", "--max-worker-restart=0"),  # a new worker would have no data of its own
]
COVERAGE = [sys.executable, "-m", "coverage"]
REAL, EMBEDDED = "on the real servers", "on embedded backends"
ON_EMBEDDED = "embedded or demo"  # the markers of the short run's tests on embedded backends


def main() -> int:
    arguments = _parse_arguments()
    raise_on_interrupts()
    try:
        with ExitStack() as stack:
            problem = None if arguments.no_services else _start_servers(stack, arguments.full)
            runs = plan(is_full=arguments.full, has_servers=problem is None)
            results = test(runs, has_coverage=arguments.coverage, stop_servers=stack.close)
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
    """The arguments of each run of pytest. The runs follow each other, and each uses all cores."""
    full = ["--full"] if is_full else []
    embedded = ["--ds", "settings.test_embedded", *full]
    if not has_servers:
        return {EMBEDDED: embedded}
    real = ["--ds", "settings.test", *full, *_ignore("boundaries", "clients", "released")]
    if not is_full:
        real += _ignore("browser", "chaos")
        embedded += [*_ignore("chaos", "e2e", "integration", "stack"), "-m", ON_EMBEDDED]
    return {REAL: real, EMBEDDED: embedded}


def _ignore(*folders: str) -> list[str]:
    """For folders from which a run takes no test. Each worker would import them."""
    return [f"--ignore=tests/{folder}" for folder in folders]


def test(
    runs: dict[str, list[str]], *, has_coverage: bool, stop_servers: Callable[[], None]
) -> dict[str, Results]:
    """The run on embedded backends is the last, so the servers stop while it starts."""
    results = {}

    def try_to_stop() -> None:
        try:
            stop_servers()
        except (DeployError, OSError) as error:  # the remaining tests need no server
            results["to stop the servers"] = Results(failures=[str(error)])

    with TemporaryDirectory() as folder:
        for number, (name, arguments) in enumerate(runs.items()):
            print(f"\nTests {name}: pytest {' '.join(arguments)}", flush=True)
            file = Path(folder, f"results-{number}.json")
            command, environment = [*PYTEST, *arguments, f"--results={file}"], {}
            if has_coverage:
                command += ["--cov", "--cov-report="]
                environment["COVERAGE_FILE"] = f"{folder}/.coverage.{number}"
            status = run(command, environment, meanwhile=try_to_stop if name == EMBEDDED else None)
            results[name] = Results.read(file, status=status)
        if has_coverage:
            run([*COVERAGE, "combine", "--quiet", folder])
            run([*COVERAGE, "report"])
    return results


def run(
    command: Sequence[str],
    environment: Mapping[str, str] | None = None,
    *,
    meanwhile: Callable[[], None] | None = None,
) -> int:
    """Runs the command in its own session, so that an interrupt reaches it once, from here.

    Calls `meanwhile` when the command has started.
    """
    # Tests start hundreds of processes. Without byte code each would compile the project again.
    environment = {**os.environ, "PYTHONDONTWRITEBYTECODE": "", **(environment or {})}
    process = subprocess.Popen(command, cwd=ROOT, env=environment, start_new_session=True)
    try:
        if meanwhile:
            meanwhile()
        return process.wait()
    except BaseException:
        while process.poll() is None:
            with suppress(Interrupted, ProcessLookupError):  # the next interrupt is passed on, too
                os.killpg(process.pid, signal.SIGINT)
                process.wait()
        raise


if __name__ == "__main__":
    sys.exit(main())
