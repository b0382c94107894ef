import subprocess
import sys
import time

from django.conf import settings

from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample
from benchmarks.testbed import Testbed
from deploy.local.errors import DeployError
from deploy.services import lifecycle


def prepare(_: Testbed) -> Comparison:
    """Measures the servers' start-up. They must be stopped, and are left running afterwards."""
    try:
        lifecycle.install(optional=())  # in this process, so that it can prompt the user
    except DeployError as error:
        raise CheckFailed(str(error)) from error
    return Comparison(ours=_start)


def run(command: str) -> None:
    result = subprocess.run(
        [sys.executable, "-m", "deploy.services", command],
        cwd=settings.BASE_DIR,
        capture_output=True,
        text=True,
        check=False,
    )
    if result.returncode != 0:
        raise CheckFailed(result.stderr.strip() or result.stdout.strip())


def _start() -> Sample:
    run("stop")
    started_at = time.perf_counter()
    run("start")
    seconds = time.perf_counter() - started_at
    run("status")
    return Sample(seconds)


ROW = Row(
    name="services",
    quantity="make services, everything installed",
    unit="s",
    criterion=Criterion.MAX_VALUE,
    goal=25,
    prepare=prepare,
    rounds=5,
    warm_up=False,
)
