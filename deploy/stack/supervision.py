"""supervisord, which keeps the stack's programs running.

It restarts a program that exits. If the program had run for at least ten seconds, the restart is
immediate. Otherwise it follows a pause that grows by a second each time. On shutdown, supervisord
sends SIGTERM to all programs but PgBouncer, then to PgBouncer, and SIGKILL after 25 s.
"""

import configparser
import json
import os
import shlex
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from xmlrpc.client import Fault

from supervisor import childutils
from supervisor.xmlrpc import Faults

from deploy.local.daemons import Process, find_by_pid_file, write_pid_file
from deploy.local.errors import DeployError
from deploy.local.processes import ROOT
from deploy.stack.topology import PGBOUNCER, Program

# This must exceed a web process's drain time (2 s) and a gRPC server's grace period (10 s).
_STOP_SECONDS = 25
_STARTED_SECONDS = 10
_MAX_SOCKET_PATH_LENGTH = 107

# supervisord stops the groups one after the other, the highest priority first.
_GROUP_PRIORITIES = {"database": 1, "system": 2}


class Supervisor:
    """supervisord of one stack, controlled through a socket in the stack's folder."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._socket = folder / "supervisor.sock"
        self._configuration = folder / "supervisord.conf"
        self._pid_file = folder / "supervisord.json"
        self.logs = folder / "log"

    def start(
        self, programs: Sequence[Program], environments: dict[str, dict[str, str]]
    ) -> subprocess.Popen[bytes]:
        """Starts supervisord as a child in its own session, so that Ctrl-C does not reach it."""
        supervisord = self._launch(programs, environments, options=["--nodaemon"])
        write_pid_file(supervisord.pid, self._pid_file)
        return supervisord

    def start_daemon(
        self,
        programs: Sequence[Program],
        environments: dict[str, dict[str, str]],
        *,
        wrapper: Sequence[str],
    ) -> None:
        """Starts supervisord in the background. `wrapper` is a prefix for its command line."""
        self.wait(self._launch(programs, environments, wrapper=wrapper))

    def _launch(
        self,
        programs: Sequence[Program],
        environments: dict[str, dict[str, str]],
        *,
        wrapper: Sequence[str] = (),
        options: Sequence[str] = (),
    ) -> subprocess.Popen[bytes]:
        # supervisord first binds a temporary path, which is the socket's path plus its pid.
        if len(os.fsencode(f"{self._socket}.{os.getpid()}")) > _MAX_SOCKET_PATH_LENGTH:
            raise DeployError(f"{self._socket} is too long for a socket: use a shorter path")
        self.logs.mkdir(exist_ok=True)
        self._write_programs(programs, environments)
        self._write_configuration([program.name for program in programs])
        command = [*wrapper, sys.executable, "-m", "supervisor.supervisord", *options]
        run = [sys.executable, "-m", "deploy.stack.run_program", str(self._folder)]
        # Paths are passed in environment variables, because a literal path in supervisord's
        # configuration cannot contain a space, %, ; or #.
        paths = {"CHECKOUT": str(ROOT), "RUN": shlex.join(run)}
        return subprocess.Popen(
            [*command, "--configuration", str(self._configuration)],
            cwd=self._folder,
            env={**os.environ, **paths},
            stdin=subprocess.DEVNULL,
            start_new_session=True,
        )

    def find(self) -> Process | None:
        """Returns supervisord if it is running. It survives when its parent is killed."""
        return find_by_pid_file(self._pid_file)

    def wait(self, supervisord: subprocess.Popen[bytes]) -> None:
        """Waits until a signal ends supervisord. Raises if it failed."""
        if code := supervisord.wait():
            raise DeployError(f"supervisord ended with exit code {code}: see {self.logs}")

    def _write_programs(
        self, programs: Sequence[Program], environments: dict[str, dict[str, str]]
    ) -> None:
        """Writes the commands and environments into the JSON file that `run_program` reads.

        They are not in supervisord's configuration, because secrets would need escaping there.
        """
        file = self._folder / "programs.json"
        file.touch(mode=0o600)
        file.write_text(
            json.dumps(
                {
                    program.name: {
                        "command": program.command,
                        "environment": environments[program.name],
                    }
                    for program in programs
                }
            )
        )

    def _write_configuration(self, names: Sequence[str]) -> None:
        config = configparser.RawConfigParser()
        config["supervisord"] = {
            "logfile": "log/supervisord.log",
            "pidfile": "supervisord.pid",
            "childlogdir": "log",
        }
        if os.geteuid() == 0:
            config["supervisord"]["user"] = "root"  # or supervisord warns that it runs as root
        config["unix_http_server"] = {"file": "supervisor.sock", "chmod": "0600"}
        config["rpcinterface:supervisor"] = {
            "supervisor.rpcinterface_factory": "supervisor.rpcinterface:make_main_rpcinterface"
        }
        for group, priority in _GROUP_PRIORITIES.items():
            if members := [name for name in names if _group_of(name) == group]:
                config[f"group:{group}"] = {
                    "programs": ",".join(members),
                    "priority": str(priority),
                }
        for name in names:
            config[f"program:{name}"] = {
                "command": f"%(ENV_RUN)s {name}",
                "directory": "%(ENV_CHECKOUT)s",
                "autorestart": "true",
                "startsecs": str(_STARTED_SECONDS),
                "startretries": "1000000",
                "stopsignal": "TERM",
                "stopwaitsecs": str(_STOP_SECONDS),
                # Only the parent process gets SIGTERM. It stops its children after they have
                # finished their requests.
                "stopasgroup": "false",
                "killasgroup": "true",
                "redirect_stderr": "true",
                "stdout_logfile": f"log/{name}.log",
                "stdout_logfile_maxbytes": "10MB",
                "stdout_logfile_backups": "1",
            }
        with self._configuration.open("w") as file:
            config.write(file)

    def pids(self) -> dict[str, int]:
        """Returns the pids of the running programs."""
        with self._rpc() as rpc:
            return {
                str(info["name"]): int(info["pid"])
                for info in rpc.getAllProcessInfo()
                if info["pid"]
            }

    def states(self) -> dict[str, str]:
        """Returns each program's state and pid."""
        with self._rpc() as rpc:
            return {
                str(info["name"]): f"{info['statename']:<9} {info['pid'] or ''}"
                for info in rpc.getAllProcessInfo()
            }

    def stop_program(self, name: str) -> None:
        """Stops the program, and waits until it has ended."""
        with self._rpc() as rpc:
            try:
                rpc.stopProcess(f"{_group_of(name)}:{name}")
            except Fault as error:
                if error.faultCode != Faults.NOT_RUNNING:
                    raise

    def start_program(self, name: str) -> None:
        """Starts the program without waiting for it."""
        with self._rpc() as rpc:
            rpc.startProcess(f"{_group_of(name)}:{name}", False)

    @contextmanager
    def _rpc(self) -> Iterator[Any]:
        """Yields a new client each time, because threads must not share a client."""
        address = {"SUPERVISOR_SERVER_URL": f"unix://{self._socket}"}
        try:
            yield childutils.getRPCInterface(address).supervisor
        except Fault as error:
            raise DeployError(f"supervisord: {error.faultString}") from None
        except OSError as error:
            raise DeployError(f"supervisord does not answer: {error}") from None


def _group_of(name: str) -> str:
    return "database" if name == PGBOUNCER else "system"
