"""Starts, stops and installs the servers for `python -m deploy.services` and `make test`."""

import fcntl
import os
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path

from deploy.local import ports
from deploy.local.daemons import Process, find_by_pid_file, spawn
from deploy.local.errors import DeployError, ServersUnavailable
from deploy.local.interrupts import delayed_interrupts
from deploy.services import installation, programs
from deploy.services.compose import Compose, is_docker_available
from deploy.services.launching import BASE_ENVIRONMENT
from deploy.services.needs import (
    EXTRA_PROGRAMS,
    LONG_TEST_PROGRAMS,
    SERVER_PROGRAMS,
    SERVICES,
    Service,
)
from deploy.services.servers import Server, list_servers

CLONE = Path(__file__).resolve().parents[2]
DATA = CLONE / ".services"
LOGS = DATA / "log"
PID_FILES_DIR = DATA / "run"
DOCKER_MARKER = PID_FILES_DIR / "docker"  # exists while Docker runs the servers
CONTAINERS = Compose(CLONE / "docker-compose.test.yml")

START_SECONDS = 120
STOP_SECONDS = 20


@contextmanager
def _locked() -> Iterator[None]:
    """Allows one start or stop at a time in a clone. Makes the folders of .services."""
    for folder in (DATA, LOGS, PID_FILES_DIR):
        folder.mkdir(exist_ok=True)
        if not os.access(folder, os.W_OK):
            raise DeployError(f"{folder} belongs to another user: remove it, or run as that user")
        folder.chmod(0o755)  # PostgreSQL's user needs access, whatever the umask is
    (DATA / "clone").write_text(f"{CLONE}\n")
    with (DATA / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            print_line("waiting for another start or stop in this clone")
            fcntl.flock(lock, fcntl.LOCK_EX)
        yield


@contextmanager
def _cleanup_stack() -> Iterator[ExitStack]:
    """Yields an ExitStack whose callbacks cannot be interrupted."""
    cleanup = ExitStack()
    try:
        yield cleanup
    finally:
        with delayed_interrupts():
            cleanup.close()


@contextmanager
def running(extra_programs: Sequence[str] = EXTRA_PROGRAMS) -> Iterator[None]:
    """Runs the servers during the block, and afterwards stops those that it started.

    Skips a server if its URL variable, such as REDIS_URL, points to a different server. Also
    installs `extra_programs`. Raises ServersUnavailable if the servers are unavailable.
    """
    services = [service for service in SERVICES if not service.is_replaced]
    with _cleanup_stack() as cleanup:
        with _locked():
            required = _select_required(extra_programs)
            _start(
                services, cleanup, required=required, optional=extra_programs, is_short_lived=True
            )
        yield


def is_started_here(port: int) -> bool:
    """Returns whether `make services` or `make test` of this clone runs the server on this port."""
    for service in SERVICES:
        if service.port == port:
            if DOCKER_MARKER.exists():
                return service.container in CONTAINERS.list_running()
            return any(_find_process(server) for server in _list_servers([service]))
    return False


def start() -> None:
    """Starts the servers.

    A server is skipped if its port is taken and its URL variable points to a different server.
    """
    services = [s for s in SERVICES if not (s.is_replaced and ports.is_taken(s.port))]
    with _locked(), _cleanup_stack() as cleanup:
        _start(services, cleanup, optional=EXTRA_PROGRAMS)
        cleanup.pop_all()


def start_with(required: Sequence[str]) -> None:
    """Starts all four servers, and installs `required` instead of the programs for the tests."""
    with _locked(), _cleanup_stack() as cleanup:
        _start(SERVICES, cleanup, required=required)
        cleanup.pop_all()


def install(
    required: Sequence[str] = SERVER_PROGRAMS,
    optional: Sequence[str] = (*EXTRA_PROGRAMS, *LONG_TEST_PROGRAMS),
) -> None:
    """Installs programs. The defaults are all programs that tests start, including the servers."""
    with _locked():
        _report(installation.install([*required, *optional]), required=required)


def install_for_tests(names: Sequence[str]) -> None:
    """Installs the programs of a test run that needs none of the four servers."""
    install(required=_select_required(names), optional=names)


def _select_required(test_programs: Sequence[str]) -> Sequence[str]:
    """CI requires every program. Elsewhere the tests of a missing program are skipped."""
    return test_programs if programs.is_ci() else ()


def _start(
    services: Sequence[Service],
    cleanup: ExitStack,
    *,
    required: Sequence[str] = (),
    optional: Sequence[str] = (),
    is_short_lived: bool = False,
) -> None:
    """Installs missing programs and starts the stopped servers. `cleanup` stops them again."""
    in_docker = not any(map(_find_process, _list_servers(SERVICES))) and is_docker_available()
    if in_docker:
        running_containers = CONTAINERS.list_running()
        stopped_services = [
            service for service in services if service.container not in running_containers
        ]
        images = [_plan_pull(s) for s in stopped_services if not CONTAINERS.has_image(s.container)]
        server_requirements = [image.name for image in images]
        names = [*required, *optional]
    else:
        images = []
        server_requirements = [name for service in services for name in service.programs]
        names = [*server_requirements, *required, *optional]
        if missing_names := [
            name for name in server_requirements if not installation.is_obtainable(name)
        ]:
            raise _explain_unavailable(f"no Docker, no apt, and no {', '.join(missing_names)}")
        _refuse_taken_ports([s for s in _list_servers(services) if _find_process(s) is None])

    problems = installation.install(names, images)
    if missing_names := [name for name in server_requirements if name in problems]:
        raise _explain_unavailable(problems[missing_names[0]])
    _report(problems, required=required)

    if in_docker:
        _start_containers(services, stopped_services, cleanup)
    else:
        _start_processes(_list_servers(services, is_short_lived=is_short_lived), cleanup)


def _plan_pull(service: Service) -> installation.Step:
    pull = partial(CONTAINERS.pull, service.container)
    return installation.Step(f"{service.name} image", service.image_megabytes, "Docker", pull)


def _explain_unavailable(problem: str) -> ServersUnavailable:
    return ServersUnavailable(
        f"the test servers are not available ({problem}). `make services` gets them by Docker, or "
        "downloads them on Debian and Ubuntu. To use servers of your own, set DATABASE_URL, "
        "REDIS_URL, RABBITMQ_URL and ELASTICSEARCH_URL."
    )


def _report(problems: dict[str, str], *, required: Sequence[str]) -> None:
    if errors := {problems[name]: None for name in required if name in problems}:
        raise DeployError("\n".join(errors))
    for problem in dict.fromkeys(problems.values()):
        print_line(f"some tests will be skipped: {problem}")


def _start_containers(
    services: Sequence[Service], stopped_services: Sequence[Service], cleanup: ExitStack
) -> None:
    if not services:  # given an empty list, Compose would start all containers
        return
    DOCKER_MARKER.touch()
    if stopped_services:
        cleanup.callback(_stop_containers, *(service.container for service in stopped_services))
    CONTAINERS.start(*(service.container for service in services))


def _stop_containers(*containers: str) -> None:
    CONTAINERS.stop(*containers)
    if not CONTAINERS.list_running():
        DOCKER_MARKER.unlink(missing_ok=True)


def _start_processes(servers: list[Server], cleanup: ExitStack) -> None:
    DOCKER_MARKER.unlink(missing_ok=True)
    stopped_servers = [server for server in servers if _find_process(server) is None]
    if not stopped_servers and all(server.is_ready() for server in servers):
        if servers:
            print_line("already running: " + _list_ports(servers))
        return
    started_at = time.monotonic()
    cleanup.callback(_stop, stopped_servers)
    for server in stopped_servers:
        server.prepare()
        spawn(
            server.command(),
            pid_file=_pid_file(server),
            log=_log_file(server),
            folder=server.folder,
            environment=BASE_ENVIRONMENT | server.environment,
            user=server.user,
            group=server.group,
        )
    _wait_until_ready(servers, since=started_at)


def _refuse_taken_ports(servers: list[Server]) -> None:
    for server in servers:
        for port in server.ports:
            if ports.is_taken(port):
                listener = ports.describe_listener(port)
                raise DeployError(f"{server.name}: port {port} is taken by {listener}")


def _wait_until_ready(servers: list[Server], *, since: float) -> None:
    waiting = list(servers)
    while waiting:
        for server in list(waiting):
            seconds = time.monotonic() - since
            if _find_process(server) is None:
                raise DeployError(f"{server.name} ended while starting: see {_log_file(server)}")
            if server.is_ready():
                waiting.remove(server)
                if not server.is_helper:
                    print_line(
                        f"{server.name:<14} {_list_ports([server]):<16} ready after {seconds:.1f} s"
                    )
            elif seconds > START_SECONDS:
                raise DeployError(
                    f"{server.name} is not ready after {START_SECONDS} s: see {_log_file(server)}"
                )
        time.sleep(0.1)


@_locked()
def stop() -> None:
    if DOCKER_MARKER.exists():
        _stop_containers()
        return
    servers = _list_servers(SERVICES)
    if not any(_find_process(server) for server in servers):
        print_line("no server is running")
        return
    started_at = time.monotonic()
    _stop(servers)
    print_line(f"stopped after {time.monotonic() - started_at:.1f} s")


def _stop(servers: list[Server]) -> None:
    """Stops all servers at once, then the helpers, which the servers need until they end."""
    for helpers in (False, True):
        stopping: list[tuple[Server, Process]] = []
        for server in servers:
            process = _find_process(server)
            if process is not None and server.is_helper is helpers:
                process.send(server.stop_signal)
                stopping.append((server, process))
        deadline = time.monotonic() + STOP_SECONDS
        for server, process in stopping:
            if not process.wait_for_end(server.stop_signal, deadline=deadline):
                print_line(f"{server.name} did not stop within {STOP_SECONDS} s: killed")
                process.kill()
            _pid_file(server).unlink(missing_ok=True)


@_locked()
def status() -> None:
    if DOCKER_MARKER.exists():
        CONTAINERS.print_status()
        return
    servers = [server for server in _list_servers(SERVICES) if not server.is_helper]
    unready_names = []
    for server in servers:
        process = _find_process(server)
        state = "stopped" if process is None else "ready" if server.is_ready() else "not ready"
        if state != "ready":
            unready_names.append(server.name)
        detail = f"pid {process.pid}, log {_log_file(server)}" if process else ""
        print_line(f"{server.name:<14} {_list_ports([server]):<16} {state:<10} {detail}".rstrip())
    if unready_names:
        raise DeployError(f"not ready: {', '.join(unready_names)}")


def _list_servers(services: Sequence[Service], *, is_short_lived: bool = False) -> list[Server]:
    """Returns the processes that provide these services without Docker."""
    names = {service.name for service in services}
    if "rabbitmq" in names:
        names.add("epmd")
    servers = list_servers(DATA, clone=CLONE, is_short_lived=is_short_lived)
    return [server for server in servers if server.name in names]


def _pid_file(server: Server) -> Path:
    return PID_FILES_DIR / f"{server.name}.json"


def _log_file(server: Server) -> Path:
    return LOGS / f"{server.name}.log"


def _find_process(server: Server) -> Process | None:
    return find_by_pid_file(_pid_file(server))


def _list_ports(servers: list[Server]) -> str:
    return ", ".join(
        f"{ports.LOOPBACK}:{server.ports[0]}" for server in servers if not server.is_helper
    )


def print_line(line: str) -> None:
    print(line, flush=True)
