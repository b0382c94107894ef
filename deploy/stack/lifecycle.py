"""The commands of `python -m deploy.stack`: start, stop, restart, status, logs and forget."""

import json
import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import Any

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.daemons import Process, find_by_pid_file, write_pid_file
from deploy.local.errors import DeployError
from deploy.local.interrupts import Interrupted, delayed_interrupts
from deploy.local.processes import ROOT
from deploy.local.redis_cluster import RedisClusterServers
from deploy.services import lifecycle as services
from deploy.stack import data, pgbouncer
from deploy.stack.environment import Options, make_environment
from deploy.stack.readiness import readiness_check
from deploy.stack.supervision import Supervisor
from deploy.stack.topology import (
    PERSISTENT_PROGRAM_PORTS,
    Program,
    list_programs,
    name_databases,
)

START_SECONDS = 180
STOP_SECONDS = 60
# A gRPC client reconnects to a restarted server within 2 s. The server's second instance must not
# restart before then.
RECONNECT_SECONDS = 3.0
# A rolling restart replaces this many kinds of program at the same time.
MAX_PARALLEL_RESTARTS = 3


class Stack:
    def __init__(self, name: str, redis_db: int) -> None:
        self.name = name
        self.redis_db = redis_db
        self.folder = ROOT / ".services" / name
        self.pid_file = self.folder / "stack.json"
        self.supervisor = Supervisor(self.folder)
        self._state = self.folder / "state.json"

    def start(
        self,
        *,
        topology: str,
        stack_ports: dict[str, int],
        has_rate_limits: bool,
        has_background: bool,
        has_demo: bool,
        starts_servers: bool,
        on_cluster: bool,
        email_url: str = "",
    ) -> None:
        """Starts the stack, and blocks until a signal or the `stop` command ends it."""
        if self._find():
            raise DeployError("it is running already: stop it with `make stack-stop`")
        self.folder.mkdir(parents=True, exist_ok=True)
        write_pid_file(os.getpid(), self.pid_file)
        with ExitStack() as stack:
            stack.callback(self.pid_file.unlink)
            _refuse_taken_ports(stack_ports)
            required_programs = [
                "haproxy",
                "pgbouncer",
                *(["redis-server", "redis-cli"] * on_cluster),
            ]
            if starts_servers:
                services.start_with(required_programs)
            else:
                services.install(required_programs, optional=())
            options = Options(
                name=self.name,
                folder=self.folder,
                topology=topology,
                redis_db=self.redis_db,
                has_rate_limits=has_rate_limits,
                email_url=email_url,
            )
            direct_env = make_environment(options, stack_ports)
            if on_cluster:
                direct_env["REDIS_URL"] = stack.enter_context(RedisClusterServers()).url
            self._prepare(topology, direct_env, has_demo=has_demo)
            pooled_env = pgbouncer.through_pgbouncer(direct_env, stack_ports["PGBOUNCER"])
            pgbouncer.configure(self.folder, stack_ports["PGBOUNCER"])
            self._save_state(pooled_env, stack_ports)
            programs = [
                program
                for program in list_programs(topology, stack_ports, str(self.folder))
                if has_background or not program.is_background
            ]
            self._supervise(programs, direct_env, pooled_env, stack_ports)

    def _prepare(self, topology: str, environment: dict[str, str], *, has_demo: bool) -> None:
        databases = set(name_databases(topology, self.name).values())
        print_line(f"preparing {', '.join(sorted(databases))} ...")
        data.create(self.name, databases)
        _manage("migrate_databases", environment, "--verbosity", "0")
        _manage("collectstatic", environment, "--no-input", "--verbosity", "0")
        if has_demo:
            _manage("seed_demo", environment, "--if-new", "--verbosity", "0")

    def _save_state(self, environment: dict[str, str], stack_ports: dict[str, int]) -> None:
        """Saves the state for other commands. The file is private because it holds secrets."""
        self._state.touch(mode=0o600)
        self._state.write_text(json.dumps({"environment": environment, "ports": stack_ports}))

    def read_environment(self) -> dict[str, str]:
        """Returns the variables that all programs but the relay share."""
        environment: dict[str, str] = self._read_state()["environment"]
        return environment

    def _read_ports(self) -> dict[str, int]:
        stack_ports: dict[str, int] = self._read_state()["ports"]
        return stack_ports

    def _read_state(self) -> Any:
        return json.loads(self._state.read_text())

    def _supervise(
        self,
        programs: Sequence[Program],
        direct_env: dict[str, str],
        pooled_env: dict[str, str],
        stack_ports: dict[str, int],
    ) -> None:
        environments = {
            program.name: _environment_of(program, direct_env, pooled_env) for program in programs
        }
        supervisord = self.supervisor.start(programs, environments)
        try:
            try:
                for program in programs:
                    self._wait_until_ready(program.name, stack_ports, START_SECONDS, supervisord)
            except DeployError as error:
                if supervisord.poll() is None:
                    print_line(f"stack: {error}; stop it with `make stack-stop`")
            else:
                print_line(f"\nReady: http://127.0.0.1:{stack_ports['PORT']}. Ctrl-C stops.")
                print_line(f"Logs: {self.supervisor.logs} (`make stack-logs` follows them)")
            self.supervisor.wait(supervisord)
        except Interrupted:
            pass
        finally:
            with delayed_interrupts():
                supervisord.terminate()
                supervisord.wait()

    def stop(self) -> None:
        if self._find() is None:
            print_line("it is not running")
            return
        while process := self._find():
            _terminate(process)
        print_line("stopped")

    def restart(self, names: Sequence[str]) -> None:
        """Restarts the programs of a kind one after the other, waiting until each is ready."""
        self._require_running()
        all_names = sorted(self.supervisor.states())  # includes programs that fail to start
        selected_names = names or [
            name for name in all_names if name not in PERSISTENT_PROGRAM_PORTS
        ]
        if unknown := set(selected_names) - set(all_names):
            raise DeployError(f"no such program: {', '.join(sorted(unknown))}")
        kinds: dict[str, list[str]] = {}
        for name in selected_names:
            kinds.setdefault(name.rstrip("_0123456789"), []).append(name)
        with ThreadPoolExecutor(MAX_PARALLEL_RESTARTS) as pool:
            try:
                for _ in pool.map(self._restart_each, kinds.values()):
                    pass
            except BaseException:
                pool.shutdown(wait=False, cancel_futures=True)
                raise

    def _restart_each(self, names: Sequence[str]) -> None:
        stack_ports = self._read_ports()
        for name in names:
            started_at = time.monotonic()
            self.supervisor.stop_program(name)
            self.supervisor.start_program(name)
            self._wait_until_ready(name, stack_ports, START_SECONDS)
            if "_grpc_" in name:
                time.sleep(RECONNECT_SECONDS)
            print_line(f"{name:<16} restarted in {time.monotonic() - started_at:.1f} s")

    def _wait_until_ready(
        self,
        name: str,
        stack_ports: dict[str, int],
        seconds: float,
        supervisord: subprocess.Popen[bytes] | None = None,
    ) -> None:
        is_ready = readiness_check(name, stack_ports)

        def is_ready_or_lost() -> bool:
            if supervisord is not None and supervisord.poll() is not None:
                raise DeployError(f"supervisord ended: see {self.supervisor.logs}")
            return is_ready()

        try:
            wait_until(is_ready_or_lost, seconds, poll_seconds=0.1)
        except TimeoutError:
            log = self.supervisor.logs / f"{name}.log"
            raise DeployError(f"{name} is not ready after {seconds:.0f} s: see {log}") from None

    def status(self) -> None:
        self._require_running()
        for name, state in self.supervisor.states().items():
            print_line(f"{name:<18} {state}")

    def follow_logs(self) -> None:
        logs = sorted(str(path) for path in self.supervisor.logs.glob("*.log"))
        if not logs:
            raise DeployError("there are no logs: start it with `make stack`")
        os.execvp("tail", ["tail", "-n", "20", "-F", *logs])

    def forget(self) -> None:
        if self._find():
            raise DeployError("it is running: stop it with `make stack-stop` first")
        data.drop(self.name, self.redis_db)
        shutil.rmtree(self.folder / "media", ignore_errors=True)

    def _find(self) -> Process | None:
        """Returns the process that started the stack or, if that was killed, its supervisord."""
        return find_by_pid_file(self.pid_file) or self.supervisor.find()

    def _require_running(self) -> None:
        if self._find() is None:
            raise DeployError("it is not running: start it with `make stack`")


def _terminate(process: Process) -> None:
    process.send(signal.SIGTERM)
    try:
        wait_until(lambda: not process.is_alive(), STOP_SECONDS)
    except TimeoutError:
        raise DeployError(f"pid {process.pid} did not end within {STOP_SECONDS} s") from None


def _refuse_taken_ports(stack_ports: dict[str, int]) -> None:
    for name, port in stack_ports.items():
        if ports.is_taken(port):
            listener = ports.describe_listener(port)
            raise DeployError(f"{name.lower()}: port {port} is taken by {listener}")


def _manage(command: str, environment: dict[str, str], *options: str) -> None:
    arguments = [sys.executable, "manage.py", command, *options]
    if subprocess.run(arguments, cwd=ROOT, env=environment, check=False).returncode != 0:
        raise DeployError(f"`manage.py {command}` failed: see above")


def _environment_of(
    program: Program, direct_env: dict[str, str], pooled_env: dict[str, str]
) -> dict[str, str]:
    environment = direct_env if program.listens_for_notifications else pooled_env
    if not program.signs_tokens:
        environment = environment | {"JWT_SIGNING_KEY": "none"}
    return environment | program.environment


def print_line(line: str) -> None:
    print(line, flush=True)
