"""Runs the school's site, Caddy and Locust, and measures periods of their load."""

import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import httpx

from benchmarks import cpu
from benchmarks.everyday.installation import Installation, finish, install
from benchmarks.samples import NotReady
from deploy.local import ports
from deploy.local.errors import DeployError
from deploy.local.processes import Process, read_memory
from deploy.services import programs
from twitter_project.installing.system_files import render_caddyfile

ACTION_SECONDS = 20  # each active member acts this often, as in tests/locust-tests/hour.py
SITE_FILE = "site.json"
_NEW_MEMBERS_PER_SECOND = 500


@dataclass(frozen=True, kw_only=True)
class Period:
    """The measurements of one period of the load."""

    actions: int
    p99_ms: float  # of all requests
    errors: list[str]
    cpu_seconds: dict[str, float]  # by program

    @property
    def cpu_ms_by_program(self) -> dict[str, float]:
        """The CPU time of an action."""
        return {name: 1000 * seconds / self.actions for name, seconds in self.cpu_seconds.items()}


@dataclass(frozen=True)
class School:
    installation: Installation
    locust: httpx.Client  # for Locust's own API
    pids: Mapping[str, int]  # the first process of the site, of Caddy and of each server

    def set_rate(self, actions_per_second: float) -> None:
        """Changes the number of active members, who each act every `ACTION_SECONDS`."""
        members = round(actions_per_second * ACTION_SECONDS)
        form = {"user_count": members, "spawn_rate": _NEW_MEMBERS_PER_SECOND}
        self.locust.post("/swarm", data=form).raise_for_status()

    def watch(self, seconds: float) -> Period:
        self.locust.post("/stats/reset").raise_for_status()
        before = cpu.read_trees(self.pids)
        time.sleep(seconds)
        after = cpu.read_trees(self.pids)
        report = self.locust.get("/stats/requests").json()
        *requests, total = report["stats"]
        exceptions = self.locust.get("/exceptions").json()["exceptions"]
        return Period(
            actions=sum(
                entry["num_requests"]
                for entry in requests
                if entry["name"].startswith(("page ", "app "))
            ),
            p99_ms=total["response_time_percentile_0.99"],
            errors=[f"{error['name']}: {error['error']}" for error in report["errors"]]
            + [exception["msg"] for exception in exceptions],
            cpu_seconds={name: after[name] - before[name] for name in after},
        )

    def read_memory(self) -> dict[str, float]:
        """Returns the megabytes of each program. Pages that processes share count once."""
        return {name: read_memory(pid) / 1e6 for name, pid in self.pids.items()}


@contextmanager
def run_school(
    database_url: str, redis_url: str, server_pids: Mapping[str, int], *, workers: int
) -> Iterator[School]:
    """Starts a members-only site with 2,000 members, none of whom is active yet."""
    variables = {"MEMBERS_ONLY": "on", "NUM_PROXIES": "1", "PROXY_HEADERS": "forwarded"}
    with (
        install(database_url, redis_url, variables, fill=_fill, workers=workers) as installation,
        _run_caddy(installation) as (url, caddy),
        _run_locust(installation.folder, url) as locust,
    ):
        pids = {"site": installation.process.pid, "caddy": caddy.pid, **server_pids}
        yield School(installation, locust, pids)


def _fill(folder: Path, environment: dict[str, str]) -> None:
    program = (sys.executable, "-m", "benchmarks.hour")
    finish(Process(folder / "fill.log", str(folder / SITE_FILE), program=program, **environment))


@contextmanager
def _run_caddy(installation: Installation) -> Iterator[tuple[str, Process]]:
    try:
        program = programs.get("caddy")
    except DeployError as error:
        raise NotReady(str(error)) from None
    folder, port = installation.folder, ports.find_free()
    url, upstream = f"http://127.0.0.1:{port}", installation.url.removeprefix("http://")
    text = render_caddyfile([url], upstream, restart="", root=folder / "data")
    (folder / "Caddyfile").write_text(text.replace("{\n", "{\n\tdefault_bind 127.0.0.1\n", 1))
    arguments = ("run", "--config", str(folder / "Caddyfile"))
    variables = {"HOME": str(folder), "GOGC": "25"}  # as in Caddy's systemd unit
    caddy = Process(folder / "caddy.log", *arguments, program=[str(program)], **variables)
    with _stopping(caddy, port):
        yield url, caddy


@contextmanager
def _run_locust(folder: Path, url: str) -> Iterator[httpx.Client]:
    port = ports.find_free()
    process = Process(
        folder / "locust.log",
        *("-f", "tests/locust-tests/hour.py", "--host", url, "--web-host", "127.0.0.1"),
        *("--web-port", str(port), "--site-file", str(folder / SITE_FILE)),
        program=(sys.executable, "-m", "locust"),
    )
    with (
        _stopping(process, port),
        httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=60, trust_env=False) as client,
    ):
        yield client


@contextmanager
def _stopping(process: Process, port: int) -> Iterator[None]:
    """Waits until the process listens, and kills it after the block."""
    try:
        process.wait_until(lambda: ports.accepts_connections(port))
        yield
    finally:
        process.kill_all()
