"""Runs the four test servers with Docker Compose."""

import shutil
import subprocess
from pathlib import Path

from deploy.local.errors import DeployError

NO_DOCKER_MESSAGE = "no Docker engine answers: install Docker with Compose, and check `docker info`"


def is_docker_available() -> bool:
    """Returns whether a Docker engine responds and the client has `compose`."""
    if shutil.which("docker") is None:
        return False
    return _succeeds(["docker", "info"]) and _succeeds(["docker", "compose", "version"])


def _succeeds(command: list[str]) -> bool:
    try:
        result = subprocess.run(
            command, stdin=subprocess.DEVNULL, capture_output=True, timeout=20, check=False
        )
    except OSError, subprocess.TimeoutExpired:
        return False
    return result.returncode == 0


class Compose:
    """The containers of one Compose file. If a container fails, Docker prints the details."""

    def __init__(self, file: Path) -> None:
        self.command = ["docker", "compose", "-f", str(file)]

    def list_running(self) -> set[str]:
        return self._list("ps", "--services", "--status", "running")

    def has_image(self, service: str) -> bool:
        images = self._list("config", "--images", service)
        return all(_succeeds(["docker", "image", "inspect", image]) for image in images)

    def pull(self, service: str) -> None:
        self._run("pull", service)

    def start(self, *services: str) -> None:
        """Starts the containers, and waits until they are healthy."""
        self._run("up", "--detach", "--wait", *services)

    def stop(self, *services: str) -> None:
        """Stops the named containers, or all by default. Keeps them and their data."""
        self._run("stop", *services)

    def print_status(self) -> None:
        self._run("ps", "--all")
        if self.list_running() != self._list("config", "--services"):
            raise DeployError("not all containers are running")

    def _list(self, *arguments: str) -> set[str]:
        result = subprocess.run(
            [*self.command, *arguments],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        return set(result.stdout.split())

    def _run(self, *arguments: str) -> None:
        command = [*self.command, *arguments]
        status = subprocess.run(command, stdin=subprocess.DEVNULL, check=False).returncode
        if status != 0:
            raise DeployError(f"`{' '.join(command)}` failed with {status}: see above")
