"""Runs the commands of docs/operations/compose.md on this machine's Docker engine.

A `compose.override.yaml` gives the site a project, an image, a port and a backup folder of its own,
so that a real site on the same engine is out of reach. The tests need not run as root.
"""

import json
import os
import secrets
import shlex
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

from deploy.local import ports
from tests.support.servers.one_server import publish_working_tree

_TIMEOUT_SECONDS = 1200
# `env_file` yields to `environment`, as the proxy of Docker's configuration does.
_OVERRIDE = """
services:
  caddy:
    ports: !override ["127.0.0.1:{port}:443"]
    env_file: {folder}/proxy.env
  site:
    image: {name}
    env_file: {folder}/proxy.env
  backup:
    image: {name}
    volumes: ["{folder}/backups:/var/backups/microblog"]
  manage:
    image: {name}
    environment: [DJANGO_SUPERUSER_PASSWORD]
    volumes: ["{folder}/backups:/var/backups/microblog"]
"""


class DockerHost:
    """A hardened server: root has the umask 077, and the containers get a proxy that is down."""

    def __init__(self, folder: Path, admin_password: str) -> None:
        self.name, self.port = f"microblog-test-{secrets.token_hex(4)}", ports.find_free()
        self.folder, self.compose_folder = folder, folder / "clone/deploy/one-server"
        self._environment = {
            **{name: text for name, text in os.environ.items() if not name.startswith("COMPOSE_")},  # noqa: TID251
            "COMPOSE_PROJECT_NAME": self.name,
            "DJANGO_SUPERUSER_PASSWORD": admin_password,
        }

    def clone(self) -> None:
        publish_working_tree(self.folder / "repository")
        command = ["git", "clone", "--quiet", "repository", "clone"]
        subprocess.run(command, cwd=self.folder, umask=0o077, check=True)
        (self.folder / "proxy.env").write_text("http_proxy=http://127.0.0.1:1\n")
        override = _OVERRIDE.format(name=self.name, port=self.port, folder=self.folder)
        (self.compose_folder / "compose.override.yaml").write_text(override)
        self._check_isolation()

    def run_all(self, commands: Sequence[str]) -> str:
        return "".join(map(self.run, commands))

    def run(self, command: str, *, status: int = 0) -> str:
        """Runs a command of Docker, and returns its output and its errors."""
        words = shlex.split(command.replace(" -p trial ", f" -p {self.name}-trial "))
        assert words[0] == "docker"
        assert "-p" not in words or f"{self.name}-trial" in words
        result = subprocess.run(
            words,
            cwd=self.compose_folder,
            env=self._environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=_TIMEOUT_SECONDS,
            check=False,
        )
        assert result.returncode == status, f"{command}\n{result.stdout}{result.stderr}"
        return result.stdout + result.stderr

    def run_as_root(self, script: str) -> str:
        """Runs a shell command on the host's files, in a container of the built image."""
        mounts = f"-v {self.compose_folder}:/host -v {self.folder}:/test"
        script = shlex.quote(script.replace("/var/backups/microblog", "/test/backups"))
        options = f"--rm --pull never --network none --user 0 {mounts} -w /host"
        return self.run(f"docker run {options} {self.name} sh -c {script}")

    @contextmanager
    def appending(self, file: str, line: str) -> Iterator[None]:
        self.run_as_root(f"echo {shlex.quote(line)} >> {file}")
        try:
            yield
        finally:
            self.run_as_root(f"sed -i '$d' {file}")

    def _check_isolation(self) -> None:
        """Fails if the Compose file has gained something that the override does not replace."""
        output = self.run("docker compose --profile manage config --format json")
        project, _ = json.JSONDecoder().raw_decode(output)
        for resource in (project, *project["volumes"].values(), *project["networks"].values()):
            assert resource["name"].startswith(self.name)
        for service in project["services"].values():
            assert "build" not in service or service["image"] == self.name
            assert all(port["published"] == str(self.port) for port in service.get("ports", []))
            for mount in service.get("volumes", []):
                assert mount["type"] != "bind" or Path(mount["source"]).is_relative_to(self.folder)


@contextmanager
def docker_host(admin_password: str) -> Iterator[DockerHost]:
    """Yields a host with a clone and its image, and deletes all that it has created."""
    with ExitStack() as stack:
        folder = stack.enter_context(tempfile.TemporaryDirectory(prefix="microblog-compose-"))
        host = DockerHost(Path(folder).resolve(), admin_password)
        host.clone()
        host.run("docker compose build")
        stack.callback(host.run, f"docker image rm {host.name}")
        stack.callback(host.run_as_root, "rm -rf config /test/backups")
        stack.callback(host.run, "docker compose -p trial down --volumes")
        stack.callback(host.run, "docker compose down --volumes")
        yield host
