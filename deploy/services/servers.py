"""The four servers and RabbitMQ's epmd: how to prepare, start, check and stop each.

They listen on loopback only and use ports, names and folders of their own, so that they do not
clash with the machine's other servers.
"""

import base64
import hashlib
import http.client
import os
import pwd
import re
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from pathlib import Path

from deploy.local import ports
from deploy.local.daemons import is_zombie
from deploy.local.errors import DeployError
from deploy.services import programs
from deploy.services.launching import (
    BASE_ENVIRONMENT,
    make_elasticsearch_command,
    make_rabbitmq_environment,
)


@dataclass(frozen=True)
class Ports:
    """The ports of one set of servers. The defaults are those of the tests."""

    postgres: int = 5433
    redis: int = 6380
    rabbitmq: int = 5673
    rabbitmq_management: int = 15673
    rabbitmq_distribution: int = 25673
    epmd: int = 14369
    elasticsearch: int = 9201
    elasticsearch_transport: int = 9301


TEST_PORTS = Ports()

USER = PASSWORD = "test"
DATABASE = "test_db"


@dataclass(frozen=True)
class Server:
    name: str
    ports: tuple[int, ...]
    prepare: Callable[[], None]
    command: Callable[[], list[str]]
    is_ready: Callable[[], bool]
    folder: Path
    user: int | None = None  # None runs the server as the current user
    group: int | None = None
    environment: dict[str, str] = field(default_factory=dict)
    stop_signal: signal.Signals = signal.SIGTERM
    is_helper: bool = False


def list_servers(
    data: Path, *, clone: Path, server_ports: Ports = TEST_PORTS, is_short_lived: bool = False
) -> list[Server]:
    """Returns the servers in start order: the slowest first, but epmd before RabbitMQ.

    `is_short_lived` tunes them for a fast start, which suits tests but not benchmarks.
    """
    return [
        _epmd(data, server_ports),
        _rabbitmq(data, server_ports),
        _elasticsearch(data, server_ports, is_short_lived=is_short_lived),
        _redis(data, server_ports),
        _postgres(data, server_ports, clone=clone),
    ]


def _epmd(data: Path, server_ports: Ports) -> Server:
    folder = data / "rabbitmq"
    return Server(
        name="epmd",
        ports=(server_ports.epmd,),
        prepare=lambda: _make_folder(folder),
        command=lambda: [
            _program_path("epmd"),
            "-port",
            str(server_ports.epmd),
            "-address",
            ports.LOOPBACK,
        ],
        is_ready=lambda: ports.accepts_connections(server_ports.epmd),
        folder=folder,
        is_helper=True,
    )


def _rabbitmq(data: Path, server_ports: Ports) -> Server:
    folder = data / "rabbitmq"

    def prepare() -> None:
        # If epmd were not up, Erlang would start its own epmd, which nothing would stop.
        deadline = time.monotonic() + 5
        while not ports.accepts_connections(server_ports.epmd):
            if time.monotonic() > deadline:
                raise DeployError(f"epmd does not start: see {data / 'log' / 'epmd.log'}")
            time.sleep(0.02)
        (folder / "enabled_plugins").write_text("[rabbitmq_management].\n")
        (folder / "rabbitmq.conf").write_text(
            f"listeners.tcp.local = {ports.LOOPBACK}:{server_ports.rabbitmq}\n"
            f"management.tcp.ip = {ports.LOOPBACK}\n"
            f"management.tcp.port = {server_ports.rabbitmq_management}\n"
            f"default_user = {USER}\n"
            f"default_pass = {PASSWORD}\n"
            "vm_memory_high_watermark.relative = 0.8\n"
            "disk_free_limit.absolute = 10MB\n"
        )

    def is_ready() -> bool:
        # One request checks three things: the API responds, `test` can log in, AMQP listens.
        credentials = base64.b64encode(f"{USER}:{PASSWORD}".encode()).decode()
        return _responds_ok(
            server_ports.rabbitmq_management,
            f"/api/health/checks/port-listener/{server_ports.rabbitmq}",
            headers={"Authorization": f"Basic {credentials}"},
        )

    return Server(
        name="rabbitmq",
        ports=(
            server_ports.rabbitmq,
            server_ports.rabbitmq_management,
            server_ports.rabbitmq_distribution,
        ),
        prepare=prepare,
        command=lambda: [_program_path("rabbitmq-server")],
        is_ready=is_ready,
        folder=folder,
        environment={
            **make_rabbitmq_environment(folder, "-kernel inet_dist_use_interface {127,0,0,1}"),
            "RABBITMQ_NODENAME": "microblog-test@localhost",
            "RABBITMQ_DIST_PORT": str(server_ports.rabbitmq_distribution),
            "ERL_EPMD_ADDRESS": ports.LOOPBACK,
            "ERL_EPMD_PORT": str(server_ports.epmd),
        },
    )


def _elasticsearch(data: Path, server_ports: Ports, *, is_short_lived: bool) -> Server:
    folder = data / "elasticsearch"

    def prepare() -> None:
        _make_folder(folder)
        _make_folder(folder / "config")

    settings = {
        "cluster.name": "microblog-test",
        "node.name": "test",
        "network.host": ports.LOOPBACK,
        "http.port": server_ports.elasticsearch,
        "transport.port": server_ports.elasticsearch_transport,
        "discovery.type": "single-node",
    }
    return Server(
        name="elasticsearch",
        ports=(server_ports.elasticsearch, server_ports.elasticsearch_transport),
        prepare=prepare,
        command=lambda: make_elasticsearch_command(
            folder, settings, megabytes=512, is_short_lived=is_short_lived
        ),
        is_ready=lambda: _responds_ok(
            server_ports.elasticsearch, "/_cluster/health?wait_for_status=yellow&timeout=1s"
        ),
        folder=folder,
    )


def _redis(data: Path, server_ports: Ports) -> Server:
    folder = data / "redis"
    options = {
        "--bind": ports.LOOPBACK,
        "--port": str(server_ports.redis),
        "--dir": str(folder),
        # No snapshots, because loading one would restore stale timelines. See
        # docs/operations/data.md
        "--save": "",
    }

    def is_ready() -> bool:
        try:
            with socket.create_connection(
                (ports.LOOPBACK, server_ports.redis), timeout=1
            ) as client:
                client.sendall(b"PING\r\n")
                return client.recv(16).startswith(b"+PONG")
        except OSError:
            return False

    return Server(
        name="redis",
        ports=(server_ports.redis,),
        prepare=lambda: _make_folder(folder),
        command=lambda: [
            _program_path("redis-server"),
            *(word for option in options.items() for word in option),
        ],
        is_ready=is_ready,
        folder=folder,
    )


def _postgres(data: Path, server_ports: Ports, *, clone: Path) -> Server:
    # PostgreSQL refuses to run as root. Another user runs it, in a folder that this user can enter.
    base = data
    if os.geteuid() == 0 and not _is_reachable_by_all(data):
        digest = hashlib.sha256(str(clone).encode()).hexdigest()[:12]
        base = Path("/var/tmp") / f"microblog-services-{digest}"
    folder = base / "postgres"
    user, group = _choose_postgres_user(folder)

    def cluster() -> Path:
        """Returns this version's data folder. PostgreSQL can't read another version's files."""
        version = subprocess.check_output(
            [_program_path("postgres"), "-V"], env=BASE_ENVIRONMENT, text=True
        )
        return folder / f"data-{re.findall('[0-9]+', version)[0]}"

    def prepare() -> None:
        _make_folder(base)
        (base / "clone").write_text(f"{clone}\n")
        _make_folder(folder, owner=user)
        if cluster().exists():
            remove_stale_lock()
        else:
            make_cluster()

    def make_cluster() -> None:
        unfinished = folder / "unfinished"
        shutil.rmtree(unfinished, ignore_errors=True)
        password = folder / "password"
        password.write_text(PASSWORD)
        password.chmod(0o644)
        # `test` owns the cluster and so is a superuser, like POSTGRES_USER in the official image.
        initdb = [
            _program_path("initdb"),
            "-D",
            str(unfinished),
            "-U",
            USER,
            "--pwfile",
            str(password),
        ]
        # MD5 is enough, because the password is not secret. SCRAM's hashing would take longer than
        # the work of most connections.
        run([*initdb, "--auth=md5", "--encoding=UTF8", "--no-sync"])
        single = [_program_path("postgres"), "--single", "-D", str(unfinished), "postgres"]
        run(single, f"CREATE DATABASE {DATABASE}\n")
        unfinished.rename(cluster())

    def remove_stale_lock() -> None:
        # PostgreSQL mistakes a zombie, which a container may never reap, for a running server.
        lock = cluster() / "postmaster.pid"
        if lock.exists() and is_zombie(int(lock.read_text().split()[0])):
            lock.unlink()

    def run(command: list[str], stdin: str = "") -> None:
        groups: list[str] | None = None if user is None else []
        result = subprocess.run(
            command,
            cwd=folder,
            env=BASE_ENVIRONMENT,
            user=user,
            group=group,
            extra_groups=groups,
            input=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        if result.returncode != 0:
            log = data / "log" / "initdb.log"
            log.write_text(result.stdout)
            raise DeployError(f"{Path(command[0]).name} failed: see {log}")

    def is_ready() -> bool:
        url = f"postgresql://{USER}:{PASSWORD}@{ports.LOOPBACK}:{server_ports.postgres}/{DATABASE}"
        result = subprocess.run(
            [_program_path("psql"), "-qtA", "-c", "select 1", f"{url}?connect_timeout=2"],
            cwd="/",
            env=BASE_ENVIRONMENT,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            check=False,
        )
        return result.stdout.strip() == b"1"

    options = {
        "listen_addresses": ports.LOOPBACK,
        "port": str(server_ports.postgres),
        "unix_socket_directories": "",
        "max_connections": "200",
        "client_connection_check_interval": "5s",
        "timezone": "UTC",
        "log_timezone": "UTC",
    }
    return Server(
        name="postgres",
        ports=(server_ports.postgres,),
        prepare=prepare,
        command=lambda: [
            *(_program_path("postgres"), "-D", str(cluster())),
            *(word for name, value in options.items() for word in ("-c", f"{name}={value}")),
        ],
        is_ready=is_ready,
        folder=folder,
        user=user,
        group=group,
        stop_signal=signal.SIGINT,  # SIGTERM would wait until all clients disconnect
    )


def _program_path(program: str) -> str:
    return str(programs.get(program))


def _choose_postgres_user(folder: Path) -> tuple[int | None, int | None]:
    """Returns the uid and gid under which root runs PostgreSQL.

    The user is `postgres`, unless that user is missing or `nobody` already owns the folder.
    """
    if os.geteuid() != 0:
        return None, None
    user = pwd.getpwnam("nobody")
    if not (folder.exists() and folder.stat().st_uid == user.pw_uid):
        with suppress(KeyError):
            user = pwd.getpwnam("postgres")
    return user.pw_uid, user.pw_gid


def _make_folder(folder: Path, *, owner: int | None = None) -> None:
    folder.mkdir(exist_ok=True)
    if owner is None:
        if folder.stat().st_uid != os.geteuid():
            raise DeployError(f"{folder} belongs to another user: remove it, or run as that user")
        folder.chmod(0o755)  # PostgreSQL's user needs access, whatever the umask is
    else:
        shutil.chown(folder, owner)
        folder.chmod(0o700)


def _is_reachable_by_all(folder: Path) -> bool:
    """Returns whether all users can enter the folder.

    The folder may be missing if this clone's tests use another clone's servers.
    """
    return all(step.stat().st_mode & 0o001 for step in (folder, *folder.parents) if step.exists())


def _responds_ok(port: int, path: str, *, headers: dict[str, str] | None = None) -> bool:
    # urllib is avoided, because it sends even loopback requests through the environment's proxy.
    connection = http.client.HTTPConnection(ports.LOOPBACK, port, timeout=2)
    try:
        connection.request("GET", path, headers=headers or {})
        return connection.getresponse().status == HTTPStatus.OK
    except OSError, http.client.HTTPException:
        return False
    finally:
        connection.close()
