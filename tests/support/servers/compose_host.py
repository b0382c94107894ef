"""Simulates the server of docs/operations/compose.md in a folder, and runs its commands.

There is no Docker engine. Each container's command and health check from the Compose file run as
plain processes on loopback. A container's paths are translated only if it mounts them, and a
server's name only if the container shares a network with it. Nothing is isolated or read-only.
"""

import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import yaml

from deploy.local import ports
from deploy.local.conditions import wait_until
from tests.support.commands import ROOT
from tests.support.plugins.programs import require_program
from tests.support.servers import image
from tests.support.servers.one_server import run_at_terminal
from tests.support.servers.site_proxies import run_caddy

COMPOSE = yaml.safe_load((ROOT / "deploy/one-server/compose.yaml").read_text())
SERVICES: dict[str, Any] = COMPOSE["services"]
_ROLE = yaml.safe_load((ROOT / "deploy/database-role.yaml").read_text())["configs"]["database-role"]
_TIMEOUT_SECONDS = 300


class Project:
    """The containers and volumes of one Compose project."""

    def __init__(self, host: ComposeHost, name: str) -> None:
        self._host, self.volumes = host, host.folder / "volumes" / name
        self.ports = {service: ports.find_free() for service in SERVICES}
        self._running: dict[str, ExitStack] = {}

    def find_mounts(self, service: str) -> dict[str, Path]:
        """Returns the host's folder for each folder that the container mounts."""
        mounts = {}
        for mount in SERVICES[service].get("volumes", []):
            if isinstance(mount, str):
                name, target = mount.split(":")
                mounts[target] = self.volumes / name
                if not mounts[target].exists():
                    mounts[target].mkdir(parents=True)
                    self._initialize_volume(mounts[target], target)
            else:
                source = self._host.compose_folder / self._host.relocate(mount["source"])
                assert source.is_dir(), f"bind source path does not exist: {source}"
                mounts[mount["target"]] = source
        return mounts

    def up(self, *services: str) -> None:
        for service in services:
            self.up(*SERVICES[service].get("depends_on", {}))
            if service not in self._running:
                stack = self._running[service] = ExitStack()
                stack.enter_context(self._caddy() if service == "caddy" else self._serve(service))

    def stop(self, *services: str) -> None:
        for service in services or list(self._running)[::-1]:
            self._running.pop(service, ExitStack()).close()

    def run(self, words: list[str], status: int) -> str:
        """Runs `docker compose run`, with these words behind it."""
        variables = {}
        while words[0].startswith("-"):
            option = words.pop(0)
            assert option in ("--rm", "-T", "-e")
            if option == "-e":
                variables.update([words.pop(0).split("=")])
        service, *arguments = words
        if "doctor" in arguments:  # it requests the site, and Caddy does not have the port 443
            variables["SITE_URL"] = f"https://localhost:{self.ports['caddy']}"
        self.up(*SERVICES[service]["depends_on"])
        command = self._translate_command(service, [*SERVICES[service]["entrypoint"], *arguments])
        environment = self._read_environment(service) | variables
        return run_at_terminal(
            command, self._host.image / "app", environment, self._host.inputs, status
        )

    def _initialize_volume(self, folder: Path, target: str) -> None:
        """A new volume gets the owner and the mode that its folder has in the image."""
        if target in ("/tmp", "/run/postgresql", "/var/run/postgresql"):
            folder.chmod(0o1777)
        elif target in image.OWN_FOLDERS:
            shutil.chown(folder, self._host.uid)
        elif target.startswith("/data/"):
            folder.chmod(0o555)  # it would belong to root

    def _translate(self, service: str, text: str) -> str:
        mounts = self.find_mounts(service)
        if mounts:
            pattern = rf"(?<![\w/])({'|'.join(mounts)})\b"
            text = re.sub(pattern, lambda match: str(mounts[match[1]]), text)
        for peer, port in (("site", 8000), ("redis", 6379)):
            if _list_networks(service) & _list_networks(peer):
                text = text.replace(f"{peer}:{port}", f"127.0.0.1:{self.ports[peer]}")
        text = text.replace("0.0.0.0 --port 8000", f"127.0.0.1 --port {self.ports['site']}")
        return text.replace("127.0.0.1:8000/", f"127.0.0.1:{self.ports['site']}/")

    def _translate_command(self, service: str, words: Sequence[str]) -> list[str]:
        is_ours = SERVICES[service]["image"] == SERVICES["site"]["image"]
        prefix = self._host.become_user if is_ours else []
        return [*prefix, *(self._translate(service, word) for word in words)]

    def _read_environment(self, service: str) -> dict[str, str]:
        variables = SERVICES[service].get("environment", {})
        return {
            **image.read_environment(self._host.image),
            "PATH": self._host.path,
            "PGPORT": str(self.ports["postgres"]),
            **{name: self._translate(service, value) for name, value in variables.items()},
        }

    @contextmanager
    def _serve(self, service: str) -> Iterator[None]:
        """Starts the command, waits for its health check, and later stops it as Docker does."""
        environment = self._read_environment(service)
        command = self._translate_command(service, SERVICES[service]["command"])
        check = self._translate_command(service, SERVICES[service]["healthcheck"]["test"][1:])
        options: dict[str, Any] = {"cwd": self._host.image / "app", "env": environment}
        is_new_database = False
        if service == "postgres":
            mounts = self.find_mounts(service)
            is_new_database = not any(mounts["/var/lib/postgresql/data"].iterdir())
            options = self._prepare_postgres(environment)
            command += ["-k", str(mounts["/run/postgresql"])]
        elif service == "redis":
            command += ["--bind", "127.0.0.1", "--port", str(self.ports[service])]
            check[1:1] = ["-p", str(self.ports[service])]

        def is_healthy() -> bool:
            return not subprocess.run(check, capture_output=True, check=False, **options).returncode

        with subprocess.Popen(command, stdin=subprocess.DEVNULL, **options) as process:
            try:
                wait_until(lambda: process.poll() is not None or is_healthy(), _TIMEOUT_SECONDS)
                assert process.poll() is None
                if is_new_database:
                    psql = ["psql", "-h", mounts["/run/postgresql"], "-U", "microblog"]
                    subprocess.run(psql, input=_ROLE["content"], text=True, check=True, **options)
                yield
            finally:
                process.send_signal(signal.SIGINT if service == "postgres" else signal.SIGTERM)
        assert process.returncode == 0

    def _prepare_postgres(self, environment: dict[str, str]) -> dict[str, Any]:
        """Does the work of the official image's entry point. Returns the options for `Popen`."""
        data = self.find_mounts("postgres")["/var/lib/postgresql/data"]
        options: dict[str, Any] = {"cwd": data, "env": environment | {"PGDATA": str(data)}}
        if os.geteuid() == 0:  # PostgreSQL refuses to run as root
            options["user"] = "nobody"
            shutil.chown(data, "nobody")
        if not any(data.iterdir()):
            initdb = ["initdb", "--no-sync", "-U", environment["POSTGRES_USER"]]
            initdb += ["--auth", environment["POSTGRES_HOST_AUTH_METHOD"]]
            subprocess.run(
                [*initdb, *environment["POSTGRES_INITDB_ARGS"].split()], check=True, **options
            )
            create = f"CREATE DATABASE {environment['POSTGRES_DB']}\n".encode()
            subprocess.run(
                ["postgres", "--single", "postgres"], input=create, check=True, **options
            )
        return options

    @contextmanager
    def _caddy(self) -> Iterator[None]:
        mounts, port = self.find_mounts("caddy"), self.ports["caddy"]
        caddyfile = self._translate("caddy", (mounts["/etc/caddy"] / "Caddyfile").read_text())
        with run_caddy(mounts["/data"], caddyfile, port, https_port=port, program="new-caddy"):
            certificates = mounts["/data"] / ".local/share/caddy/certificates"
            wait_until(lambda: list(certificates.glob("*/*/*.json")), _TIMEOUT_SECONDS)
            yield


def _list_networks(service: str) -> set[str]:
    has_none = SERVICES[service].get("network_mode") == "none"
    return set() if has_none else set(SERVICES[service].get("networks", ["default"]))


class ComposeHost:
    def __init__(self, folder: Path, repository: Path) -> None:
        self.folder, self.repository = folder, repository
        self.clone, self.backups = folder / "microblog", folder / "backups"
        self.compose_folder = self.clone / "deploy/one-server"
        self.image = folder / "no-image"
        self.inputs: list[str] = []  # typed at the prompts of the next command
        self.project = Project(self, COMPOSE["name"])
        self._projects = {COMPOSE["name"]: self.project}
        self._working_folder = folder
        programs = [str(require_program(name).parent) for name in ("psql", "redis-cli", "git")]
        self.path = os.pathsep.join([str(Path(sys.executable).parent), *programs, os.defpath])
        self.become_user: list[str] = []
        self.uid = os.geteuid()  # stands for the image's user

    def relocate(self, text: str) -> str:
        text = text.replace("REPOSITORY_URL", str(self.repository)).replace("COMMIT", "origin/main")
        text = text.replace("/srv/microblog", str(self.clone))
        return text.replace("/var/backups/microblog", str(self.backups))

    def run_all(self, commands: Sequence[str]) -> str:
        return "".join(map(self.run, commands))

    def run(self, command: str, *, status: int = 0) -> str:
        """Runs a command of the guide, and returns its output."""
        if command.startswith("docker compose "):
            assert self._working_folder == self.compose_folder
            return self._compose(shlex.split(command)[2:], status)
        words = shlex.split(self.relocate(command.replace(str(image.USER), str(self.uid))))
        if words[0] == "cd":
            self._working_folder = Path(words[1])
            return ""
        return run_at_terminal(words, self._working_folder, {"PATH": self.path}, [], status)

    def stop(self) -> None:
        for project in self._projects.values():
            project.stop()

    def _compose(self, words: list[str], status: int) -> str:
        name, words = (words[1], words[2:]) if words[0] == "-p" else (COMPOSE["name"], words)
        project = self._projects.setdefault(name, Project(self, name))
        match words:
            case ["run", *rest]:
                return project.run(rest, status)
            case ["build"] | ["build", "--pull"]:
                self._build()
            case ["pull", *services]:
                assert not any("pull_policy" in SERVICES[service] for service in services)
            case ["up", "--wait"]:
                project.stop("site")  # Compose replaces it if the image is new
                project.up(*(name for name in SERVICES if "profiles" not in SERVICES[name]))
            case ["stop", *services]:
                project.stop(*services)
            case ["restart", service]:
                project.stop(service)
                project.up(service)
            case ["down", "--volumes"]:
                project.stop()
                shutil.rmtree(project.volumes)
            case _:
                raise AssertionError(f"docker compose {shlex.join(words)} is not simulated")
        return ""

    def _build(self) -> None:
        self.image = Path(tempfile.mkdtemp(prefix="image-", dir=self.folder))
        self.image.chmod(0o755)
        image.build(self.image, (self.compose_folder / SERVICES["site"]["build"]).resolve())
        (self.image / "data/media").mkdir()
        self.become_user = image.become_user(self.image)
        # If the image's user is another than the tests' user, it now owns the guide's folders.
        self.uid = (self.image / "data/media").stat().st_uid
        for folder in (self.compose_folder / "config", self.backups):
            shutil.chown(folder, self.uid)


@contextmanager
def compose_host(repository: Path) -> Iterator[ComposeHost]:
    # The folder's path is short, because that of PostgreSQL's socket may have only 107 bytes.
    with tempfile.TemporaryDirectory(prefix="compose-", dir="/var/tmp") as name:
        Path(name).chmod(0o755)  # lets other users enter the folder
        host = ComposeHost(Path(name), repository)
        try:
            yield host
        finally:
            host.stop()
