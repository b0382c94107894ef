"""The benchmarks' environment: their data on the real servers, and the processes they start."""

import re
import tempfile
from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager, ExitStack, closing
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from types import MappingProxyType
from typing import Any, cast
from urllib.parse import urlsplit

import redis
from django.conf import settings
from django.core.management import call_command
from django.db import connections

from benchmarks import amqp, server_pids
from benchmarks.cpu import Meter
from benchmarks.datasets import (
    MillionFollowers,
    PopularAuthor,
    RankedAuthors,
    SocialGraph,
)
from benchmarks.http_load import CONNECTION_COUNT, Check, Connection, Load, median_ms
from benchmarks.samples import NotReady, Sample
from benchmarks.stopwatch import INVISIBLE_SERVERS, Stopwatch
from deploy.local import claims, ports
from deploy.local.errors import DeployError
from deploy.local.processes import Process, Processes
from deploy.local.readiness import (
    connect,
    grpc_address,
    wait_for_relay,
    wait_for_worker,
    web_url,
)
from messaging.broker import broker
from messaging.worker import workers

SETTINGS = "benchmarks.settings"
BASELINE_SETTINGS = "benchmarks.baseline_settings"


class Testbed:
    def __init__(self) -> None:
        self.redis = redis.Redis.from_url(str(settings.REDIS_URL))
        self._is_set_up = False
        self._resources = ExitStack()
        self._scope = ExitStack()
        self._shared: dict[object, Any] = {}
        folder = self._resources.enter_context(tempfile.TemporaryDirectory(prefix="bench-"))
        self._processes = Processes(Path(folder))
        self._resources.callback(self._processes.stop_all)

    def __enter__(self) -> Testbed:
        return self

    def __exit__(self, *_: object) -> None:
        """Stops the processes and removes all data; an empty database remains."""
        self._resources.close()

    def set_up(self) -> None:
        if self._is_set_up:
            return
        try:
            self._resources.enter_context(claims.claim(_list_stores()))
        except DeployError as error:
            raise NotReady(str(error)) from None
        self._is_set_up = True
        self._resources.callback(connections.close_all)
        _check_fsync()
        call_command("migrate", verbosity=0, interactive=False)
        amqp.delete_queues("federation")  # a run that was killed may have left them
        broker().declare(list(workers().values()))
        broker().close()  # an idle connection would miss heartbeats; the next call reconnects
        self._resources.callback(broker().close)
        self._resources.callback(self._processes.stop_all)  # runs before the data is deleted

    def scope(self) -> ExitStack:
        """Returns the context manager in which a row runs.

        Leaving it stops the row's processes, closes its connections, and empties Redis.
        """
        if self._is_set_up:
            self.defer(self.empty_redis)
        return self._scope

    def enter[T](self, context: AbstractContextManager[T]) -> T:
        """Enters the context until the scope ends."""
        return self._scope.enter_context(context)

    def share[T](self, make: Callable[[Testbed], T]) -> T:
        """Returns `make(self)`, cached for the current scope so that a group's rows share it."""
        if make not in self._shared:
            self._shared[make] = make(self)
            self.defer(self._shared.pop, make)
        return cast(T, self._shared[make])

    def defer(self, clean_up: Callable[..., object], *arguments: object) -> None:
        """Calls the function when the scope ends, in reverse order of registration."""
        self._scope.callback(clean_up, *arguments)

    def empty_redis(self) -> None:
        claims.empty_redis(self.redis)

    def start_stopwatch(self, *servers: str, include_self: bool = False) -> Stopwatch:
        """Starts a stopwatch that measures the CPU time of our processes and of `servers`.

        `include_self` adds this process. If the servers run in containers, CPU time is not
        measured.
        """
        pids = self._server_pids if servers else {}
        return Stopwatch(
            None if pids is None else Meter(pids[name] for name in servers),
            include_self=include_self,
        )

    def require_server_pids(self, *servers: str) -> dict[str, int]:
        if self._server_pids is None:
            raise NotReady(INVISIBLE_SERVERS)
        return {name: self._server_pids[name] for name in servers}

    @cached_property
    def _server_pids(self) -> dict[str, int] | None:
        return server_pids.find()

    def time_requests(
        self, connection: Connection, requests: Sequence[bytes], check: Check, *servers: str
    ) -> Sample:
        """Returns the median milliseconds of requests that are sent one at a time."""
        watch = self.start_stopwatch(*servers)
        milliseconds = median_ms(connection, requests, check)
        return replace(watch.stop(len(requests)), figure=milliseconds)

    # Data that rows share, made at its first use

    @cached_property
    def popular_author(self) -> PopularAuthor:
        """An author with 10,000 followers."""
        return PopularAuthor.make()

    @cached_property
    def ranked_authors(self) -> RankedAuthors:
        """Authors whose follower counts range from 10,000 down to zero."""
        return RankedAuthors.make(self.popular_author)

    @cached_property
    def social_graph(self) -> SocialGraph:
        """Users who follow each other and have tweets."""
        return SocialGraph.make()

    @cached_property
    def million_followers(self) -> MillionFollowers:
        """An author with a million followers, and authors with ten."""
        return MillionFollowers.make()

    # Processes

    @cached_property
    def grpc_servers(self) -> dict[str, Process]:
        """The gRPC server processes, by service."""
        return {
            name: self._start("run_grpc_server", name, "--listen", "127.0.0.1:0")
            for name in ("accounts", "tweets")
        }

    @cached_property
    def grpc_environment(self) -> dict[str, str]:
        """The environment of processes that call the services over gRPC. Starts both servers."""
        names = {"accounts": "USERS_GRPC", "tweets": "TWEETS_GRPC"}
        return {
            names[service]: grpc_address(process, service)
            for service, process in self.grpc_servers.items()
        }

    def web(
        self,
        environment: Mapping[str, str] = MappingProxyType({}),
        *,
        module: str = SETTINGS,
        workers: int = 1,
        threads: int = 1,
    ) -> tuple[str, Process]:
        """Starts `manage.py serve`, and returns its URL and process."""
        options = {"port": ports.find_free(), "workers": workers, "threads": threads}
        process = self.start_in_scope(
            "serve",
            *(f"--{name}={value}" for name, value in options.items()),
            DJANGO_SETTINGS_MODULE=module,
            **environment,
        )
        return web_url(process), process

    def live(self) -> tuple[str, Process]:
        """Starts `manage.py run_live_server`, and returns its URL and process."""
        port = f"--port={ports.find_free()}"
        process = self.start_in_scope("run_live_server", port, **self.grpc_environment)
        return web_url(process), process

    def relay(self) -> Process:
        process = self.start_in_scope("run_outbox_relay")
        wait_for_relay(process)
        return process

    def worker(self, service: str, **environment: str) -> Process:
        """Starts a worker that calls the services over gRPC."""
        process = self.start_in_scope(
            f"run_{service}_worker", **self.grpc_environment, **environment
        )
        wait_for_worker(process, service)
        return process

    def start_in_scope(self, *arguments: str, **environment: str) -> Process:
        process = self._start(*arguments, **environment)
        self.defer(self._processes.stop, process)
        return process

    def _start(self, *arguments: str, **environment: str) -> Process:
        return self._processes.start(
            *arguments, **{"DJANGO_SETTINGS_MODULE": SETTINGS, **environment}
        )

    # Direct connections

    def connect(self, base_url: str) -> Connection:
        return self.enter(closing(Connection(base_url)))

    def load(self, base_url: str, *, connections: int = CONNECTION_COUNT) -> Load:
        return self.enter(closing(Load(base_url, connections=connections)))

    def sql(self) -> Any:
        """Returns a psycopg2 cursor in autocommit mode."""
        return self.enter(closing(connect("tweets"))).cursor()


def _list_stores() -> list[claims.Store]:
    _check_name("database", settings.DATABASE_URL)
    _check_name("virtual host", settings.RABBITMQ_URL)
    return [
        claims.Database(settings.DATABASE_URL),
        claims.RedisDatabase(settings.REDIS_NODES[0]),
        claims.Queues(str(settings.RABBITMQ_URL), is_temporary=True),
        claims.Index(str(settings.ELASTICSEARCH_URL), settings.ELASTICSEARCH_INDEX),
    ]


def _check_name(kind: str, url: str | None) -> None:
    name = urlsplit(url or "").path.removeprefix("/")
    if not re.fullmatch(r"\w*bench\w*", name):
        raise NotReady(f"the {kind} {name!r} may hold other data: its name must contain 'bench'")


def _check_fsync() -> None:
    with connections["default"].cursor() as cursor:
        cursor.execute("SHOW fsync")
        if cursor.fetchone() != ("on",):
            raise NotReady("PostgreSQL runs with fsync off: turn it on")
