"""A running system: its addresses, its processes, and how tests inspect it."""

import os
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
from django.conf import settings

from deploy.local.processes import Process
from deploy.services.servers import PASSWORD, USER
from tests.chaos.faults import Targets
from tests.chaos.site import START_SECONDS, Site
from tests.support.servers.components import Component
from tests.support.servers.system import ENVIRONMENT

# `httpx.get` would load all root certificates for each request. That takes 50 ms of CPU time in the
# process whose proxies carry every query of the system. This client keeps no connection open.
HTTP = httpx.Client(headers={"Connection": "close"})


@dataclass(frozen=True)
class Deployment(Site):
    targets: Targets
    components: list[Component]
    environment: dict[str, str]
    management: str  # the URL of RabbitMQ's management API
    folder: Path
    standby_port: int  # the PostgreSQL standby's port, which is in every DATABASE_URL

    @property
    def postgres_url(self) -> str:
        return self.targets.postgres_url

    def manage(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [sys.executable, "manage.py", *arguments],
            cwd=settings.BASE_DIR,
            env=_environment(self.environment),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )

    def list_queues(self) -> list[dict[str, Any]]:
        response = HTTP.get(f"{self.management}/queues", auth=(USER, PASSWORD), timeout=10)
        return list(response.raise_for_status().json())


def is_ready(web: str) -> bool:
    """Returns whether the web server and all of its backends respond."""
    try:
        response = HTTP.get(f"{web}/ready", timeout=5)
    except httpx.TransportError:
        return False
    return response.status_code == 200 and response.json().get("status") == "ok"


def process_component(
    folder: Path, environment: dict[str, str], name: str, *arguments: str
) -> Component:
    logs = folder / "log"
    numbers = iter(range(1, 10_000))

    def launch() -> Process:
        log = logs / f"{name.replace(' ', '-')}-{next(numbers):03}.log"
        return Process(log, *arguments, **{**ENVIRONMENT, **environment})

    return Component(name, launch)


def _environment(environment: dict[str, str]) -> dict[str, str]:
    return {
        **os.environ,  # noqa: TID251 the child inherits the test's environment
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.test",
        **environment,
    }


def wait_for_all(conditions: dict[str, Callable[[], bool]]) -> None:
    for is_true in conditions.values():
        deadline = time.monotonic() + START_SECONDS
        while not is_true():
            assert time.monotonic() < deadline, f"not ready in time: {conditions.keys()}"
            time.sleep(0.1)
