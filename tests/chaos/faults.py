"""Faults that the chaos test causes."""

import random
import signal
import subprocess
import time
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

import psycopg2
import redis
from elasticsearch import Elasticsearch

from deploy.local.redis_cluster import RedisClusterServers
from deploy.services.launching import BASE_ENVIRONMENT
from tests.chaos import privileges
from tests.support.plugins.programs import require_program
from tests.support.servers.components import Component
from tests.support.servers.proxy import Proxy

REVOKE = "revoke"


@dataclass(frozen=True)
class Targets:
    processes: list[Component]
    servers: list[Component]
    proxies: dict[str, Proxy]
    rabbitmq: Component
    rabbitmq_environment: dict[str, str]
    # These three addresses bypass the proxies.
    postgres_url: str
    elasticsearch_url: str
    redis_port: int
    postgres_log: Path
    cluster: RedisClusterServers | None = None  # if set, it replaces the single Redis server

    def redis_ports(self) -> list[int]:
        """Returns the port of the single Redis, or the ports of the cluster's running masters."""
        if self.cluster is None:
            return [self.redis_port]
        return [node.port for node in self.cluster.masters()]


@dataclass(frozen=True)
class Fault:
    kind: str
    target: str
    inject: Callable[[], object] = field(repr=False)

    @property
    def verb(self) -> str:
        return self.kind.split()[0]

    def __str__(self) -> str:
        return f"{self.kind} {self.target}"


def plan(
    targets: Targets, rng: random.Random, *, max_pause: float, only: Collection[str] = ()
) -> Iterator[Fault]:
    """Yields endless faults: first one of each kind, then rounds of all of them.

    `only` chooses faults by their first word, such as "kill".
    """
    faults = list(_list_faults(targets, rng, max_pause))
    verbs = {fault.verb for fault in faults}
    assert set(only) <= verbs, f"FAULTS must be some of: {' '.join(sorted(verbs))}"
    faults = [fault for fault in faults if fault.verb in (only or verbs)]
    kinds = sorted({fault.kind for fault in faults})
    first = [rng.choice([fault for fault in faults if fault.kind == kind]) for kind in kinds]
    rng.shuffle(first)
    yield from first
    while True:
        rng.shuffle(faults)
        yield from faults


def _list_faults(targets: Targets, rng: random.Random, max_pause: float) -> Iterator[Fault]:
    def kill(component: Component) -> None:
        component.send(signal.SIGKILL)

    def pause(component: Component) -> None:
        component.send(signal.SIGSTOP)
        time.sleep(rng.uniform(1, max_pause))
        component.send(signal.SIGCONT)

    def while_refused(refuse: Callable[[bool], None]) -> None:
        refuse(True)
        time.sleep(rng.uniform(1, max_pause))
        refuse(False)

    def revoke(privilege: str, table: str) -> None:
        execute = partial(privileges.execute, targets.postgres_url)
        try:
            with privileges.until_refused(targets.postgres_log, table):
                _retry(lambda: execute(f"REVOKE {privilege} ON {table} FROM {privileges.ROLE}"))
            time.sleep(rng.uniform(1, max_pause))
        finally:
            _retry(lambda: execute(f"GRANT {privilege} ON {table} TO {privileges.ROLE}"))

    for component in targets.processes:
        yield Fault("kill process", component.name, partial(kill, component))
        yield Fault("pause process", component.name, partial(pause, component))
    for component in targets.servers:
        yield Fault("kill server", component.name, partial(kill, component))
        yield Fault("pause server", component.name, partial(pause, component))
    for name, proxy in targets.proxies.items():
        yield Fault("cut", name, proxy.cut)
    yield Fault("fill", "redis", lambda: while_refused(lambda on: _fill_redis(targets, on)))
    yield Fault(
        "refuse writes", "elasticsearch", lambda: while_refused(lambda on: _block(targets, on))
    )
    yield Fault("raise an alarm of", "rabbitmq", lambda: while_refused(partial(_alarm, targets)))
    yield Fault("kill with messages unconfirmed", "rabbitmq", lambda: _kill_unconfirmed(targets))
    yield Fault("drop connections", "postgres", lambda: _drop_connections(targets))
    for privilege, table in privileges.BACKGROUND_PRIVILEGES:
        yield Fault(REVOKE, f"{privilege} on {table}", partial(revoke, privilege, table))
    if targets.cluster is not None:
        yield from _list_cluster_faults(targets.cluster, rng)


def _list_cluster_faults(cluster: RedisClusterServers, rng: random.Random) -> Iterator[Fault]:
    """Yields faults of the Redis Cluster.

    Each fault waits until the cluster is healthy again, because it survives only one lost master at
    a time.
    """

    def fail_over() -> None:
        """Kills a master, which returns as a replica."""
        dead = cluster.kill_master(rng.randrange(len(cluster.masters())))
        cluster.wait_healthy()
        cluster.restart(dead)
        cluster.wait_healthy()

    def restart() -> None:
        """Restarts a master at once, so it keeps its slots but loses their keys."""
        cluster.restart(cluster.kill_master(rng.randrange(len(cluster.masters()))))
        cluster.wait_healthy()

    def move_slots() -> None:
        source, target = rng.sample(cluster.masters(), 2)
        cluster.move_slots(source, target, 200)

    yield Fault("fail over", "redis", fail_over)
    yield Fault("restart a master of", "redis", restart)
    yield Fault("move slots of", "redis", move_slots)


def _fill_redis(targets: Targets, on: bool) -> None:
    """Turns a simulated out-of-memory state on or off. In that state, Redis refuses writes."""
    for port in targets.redis_ports():
        with redis.Redis(port=port) as client:
            _retry(partial(client.config_set, "maxmemory", 1 if on else 0))


def _block(targets: Targets, on: bool) -> None:
    """Blocks writes, as Elasticsearch does when its disk is full."""
    with Elasticsearch(targets.elasticsearch_url, request_timeout=10) as client:
        block = {"index.blocks.read_only_allow_delete": on or None}
        _retry(lambda: client.indices.put_settings(index="tweets*", settings=block))


def _alarm(targets: Targets, on: bool) -> None:
    """Turns RabbitMQ's memory alarm on or off. During an alarm, it blocks all publishers."""
    limit = "0" if on else "0.8"
    command = [str(require_program("rabbitmqctl")), "set_vm_memory_high_watermark", limit]
    environment = BASE_ENVIRONMENT | targets.rabbitmq_environment
    _retry(lambda: subprocess.run(command, env=environment, check=True, capture_output=True))


def _kill_unconfirmed(targets: Targets) -> None:
    """Freezes RabbitMQ while the relay publishes, and then kills it."""
    targets.rabbitmq.send(signal.SIGSTOP)
    time.sleep(1)
    targets.rabbitmq.send(signal.SIGKILL)


def _drop_connections(targets: Targets) -> None:
    def drop() -> None:
        connection = psycopg2.connect(targets.postgres_url, connect_timeout=5)
        try:
            with connection.cursor() as cursor:
                cursor.execute(
                    "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity"
                    " WHERE pid <> pg_backend_pid() AND backend_type = 'client backend'"
                )
        finally:
            connection.close()

    _retry(drop)


def _retry(action: Callable[[], object]) -> None:
    """Retries the action, because a server may still be starting after the previous fault."""
    deadline = time.monotonic() + 90
    while True:
        try:
            action()
            return
        except Exception:
            if time.monotonic() > deadline:
                raise
            time.sleep(0.2)
