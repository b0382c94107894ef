"""Simulates the server of docs/operations/one-server.md in a folder, and runs its commands.

It has a PostgreSQL and a Redis of its own. In place of systemd, it starts the units' commands.
"""

import os
import pty
import re
import select
import shlex
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import httpx

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.services.servers import PASSWORD, USER, Ports, list_servers
from tests.support.commands import ROOT
from tests.support.plugins.programs import require_program
from tests.support.servers.components import server_component
from tests.support.servers.site_proxies import run_caddy

_NEEDS_ROOT_PATTERN = re.compile(r"(apt|adduser|chown) |.*[ >]/etc|/etc/|systemctl reenable")
_TIMEOUT_SECONDS = 300
_CONTROL_D = b"\x04"


def read_commands(section: str, page: str = "one-server.md") -> list[list[str]]:
    """Returns the lines of each block of commands under this heading."""
    guide = (ROOT / "docs/operations" / page).read_text()
    text = re.split(r"\n#+ ", guide.split(f"# {section}\n")[1])[0]
    return [block.splitlines() for block in re.findall(r"```sh\n(.*?)```", text, re.DOTALL)]


def run_at_terminal(
    words: list[str], folder: Path, environment: dict[str, str], inputs: list[str], status: int
) -> str:
    """Types and removes one of `inputs` at each prompt. Returns the output.

    It ends the input at any further prompt, so that the command fails instead of waiting.
    """
    terminal, other_end = pty.openpty()
    streams = dict.fromkeys(("stdin", "stdout", "stderr"), other_end)
    output = ""
    with subprocess.Popen(
        words, cwd=folder, env=environment, start_new_session=True, **streams
    ) as process:
        os.close(other_end)
        with suppress(OSError):  # Linux raises it at the end of the output
            while select.select([terminal], [], [], _TIMEOUT_SECONDS)[0]:
                if not (chunk := os.read(terminal, 65536)):
                    break
                output += chunk.decode(errors="replace")
                if output.endswith(": "):
                    os.write(terminal, f"{inputs.pop(0)}\n".encode() if inputs else _CONTROL_D)
            else:
                process.kill()
    os.close(terminal)
    assert process.returncode == status, f"{shlex.join(words)}\n{output}"
    return output.replace("\r\n", "\n")


class OneServer:
    def __init__(self, folder: Path, server_ports: Ports) -> None:
        self.folder, self.home, self.backups = folder, folder / "microblog", folder / "backups"
        self.port, self.https_port = ports.find_free(), ports.find_free()
        self.server_ports = server_ports
        self.inputs: list[str] = []  # typed at the prompts of the next command
        self._running = {"microblog": ExitStack(), "caddy": ExitStack()}
        programs = [str(require_program(name).parent) for name in ("psql", "git", "make")]
        self._environment = {"PATH": os.pathsep.join([*programs, os.defpath]), "HOME": str(folder)}
        # `manage.py init` stores these variables, so that no later command uses the machine's
        # default servers.
        self.variables = {
            "DATABASE_URL": self._relocate("postgres:///microblog"),
            "BACKUP_DIR": str(self.backups),
            "REDIS_URL": f"redis://127.0.0.1:{server_ports.redis}/0",
            "PORT": str(self.port),
        }
        self.home.mkdir()

    def run_all(self, commands: Sequence[str]) -> str:
        return "".join(map(self.run, commands))

    def run(self, command: str, *, status: int = 0) -> str:
        """Runs a command of the guide in a clean environment, like sudo. Returns its output."""
        if _NEEDS_ROOT_PATTERN.match(command) or command.startswith("cd "):
            return ""
        if command.startswith("systemctl "):
            self._control(*command.replace(" --now", "").split()[1:])
            return ""
        if command.startswith("sudo -u postgres psql "):
            url = f"postgres://{USER}:{PASSWORD}@127.0.0.1:{self.server_ports.postgres}/postgres"
            password = f"ALTER USER microblog PASSWORD '{PASSWORD}'"  # replaces peer authentication
            command = f'{command.removeprefix("sudo -u postgres ")} -c "{password}" {url}'
        command = self._relocate(command.removeprefix("sudo -u microblog "))
        if command.startswith("make "):
            self._link_virtualenv()
        variables = self.variables if " init" in command else {}
        if " doctor" in command:  # it requests the site, and Caddy does not have the port 443
            variables = {"SITE_URL": f"https://localhost:{self.https_port}"}
        environment = self._environment | variables
        return run_at_terminal(shlex.split(command), self.home, environment, self.inputs, status)

    def stop(self) -> None:
        for stack in self._running.values():
            stack.close()

    def _relocate(self, command: str) -> str:
        command = command.replace("REPOSITORY_URL", str(self.folder / "repository"))
        command = command.replace("COMMIT", "origin/main")
        postgres = f"postgres://microblog:{PASSWORD}@127.0.0.1:{self.server_ports.postgres}/"
        command = command.replace("postgres:///", postgres)
        return command.replace("/var/backups/microblog", str(self.backups))

    def _link_virtualenv(self) -> None:
        """Links the tests' virtual environment into the site, so that make downloads nothing."""
        environment = self.home / ".venv"
        if not environment.exists():
            environment.mkdir()
            for name in ("bin", "lib", "pyvenv.cfg"):
                (environment / name).symlink_to(Path(sys.prefix, name))
        for name in ("made-3.14", "base"):
            (environment / name).touch()

    def _control(self, action: str, *units: str) -> None:
        for unit in units:
            if unit == "microblog-backup":
                words, environment = self._read_unit(unit)
                subprocess.run(words, cwd=self.home, env=environment, check=True)
            elif unit in self._running:
                self._running[unit].close()
                if action != "stop":
                    service = self._caddy() if unit == "caddy" else self._serve()
                    self._running[unit].enter_context(service)

    def _read_unit(self, name: str) -> tuple[list[str], dict[str, str]]:
        text = (self.home / f"etc/systemd/system/{name}.service").read_text()
        [command] = re.findall(r"(?m)^ExecStart=(.+)", text)
        variables = dict(re.findall(r"(?m)^Environment=(\w+)=(.+)", text))
        return shlex.split(self._relocate(command)), self._environment | variables

    @contextmanager
    def _serve(self) -> Iterator[None]:
        words, environment = self._read_unit("microblog")
        with _listen_as_systemd(self.folder / "notify") as systemd:
            environment["NOTIFY_SOCKET"] = systemd.getsockname()
            with subprocess.Popen(words, cwd=self.home, env=environment) as process:
                try:
                    wait_until(
                        lambda: (
                            process.poll() is not None or select.select([systemd], [], [], 0)[0]
                        ),
                        _TIMEOUT_SECONDS,
                    )
                    assert process.poll() is None
                    assert systemd.recv(100) == b"READY=1"
                    assert httpx.get(f"http://127.0.0.1:{self.port}/health", timeout=60).is_success
                    yield
                finally:
                    process.terminate()

    @contextmanager
    def _caddy(self) -> Iterator[None]:
        caddyfile = (self.home / "etc/caddy/Caddyfile").read_text()
        with run_caddy(self.folder, caddyfile, self.https_port, https_port=self.https_port):
            wait_until(lambda: list(self.folder.glob(".local/share/caddy/certificates/*/*/*.json")))
            yield


def _listen_as_systemd(path: Path) -> socket.socket:
    """Returns the socket on which a unit of `Type=notify` says that it has started."""
    path.unlink(missing_ok=True)
    listener = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
    listener.bind(str(path))
    return listener


@contextmanager
def one_server() -> Iterator[OneServer]:
    require_program("postgres")
    with ExitStack() as stack:
        folder = Path(tempfile.mkdtemp(prefix="microblog-one-server-", dir="/var/tmp"))
        stack.callback(shutil.rmtree, folder, ignore_errors=True)
        folder.chmod(0o755)  # lets PostgreSQL's user enter the folder
        server_ports = Ports(postgres=ports.find_free(), redis=ports.find_free())
        [postgres] = [
            s
            for s in list_servers(folder, clone=folder, server_ports=server_ports)
            if s.name == "postgres"
        ]
        component = server_component(postgres, folder)
        stack.callback(component.end)
        component.start()

        # This Redis writes snapshots, like Debian's.
        (folder / "redis.conf").write_text(
            f"bind 127.0.0.1\nport {server_ports.redis}\ndir {folder}\n"
        )
        command = [require_program("redis-server"), folder / "redis.conf"]
        redis = stack.enter_context(subprocess.Popen(command, stdout=subprocess.DEVNULL))
        stack.callback(redis.kill)

        publish_working_tree(folder / "repository")
        wait_until(
            lambda: postgres.is_ready() and ports.accepts_connections(server_ports.redis),
            _TIMEOUT_SECONDS,
        )
        server = OneServer(folder, server_ports)
        stack.callback(server.stop)
        yield server


def commit_all(repository: Path) -> None:
    git = [
        require_program("git"),
        "-C",
        repository,
        "-c",
        "user.name=test",
        "-c",
        "user.email=a@example.com",
    ]
    environment = {"GIT_CONFIG_GLOBAL": os.devnull}
    for words in (["init", "-q", "-b", "main"], ["add", "-A"], ["commit", "-qm", "test"]):
        subprocess.run([*git, *words], env=environment, check=True)


def publish_working_tree(repository: Path) -> None:
    listing = [
        require_program("git"),
        "ls-files",
        "-z",
        "--cached",
        "--others",
        "--exclude-standard",
    ]
    for name in subprocess.check_output(listing, cwd=ROOT, text=True).split("\0"):
        if (ROOT / name).is_file() and not name.startswith(("tests/", "benchmarks/")):
            (repository / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, repository / name)
    commit_all(repository)
