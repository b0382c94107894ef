"""The servers and the other programs that the tests need."""

from __future__ import annotations

import os
from dataclasses import dataclass

from deploy.local import ports
from deploy.services.servers import OF_TESTS


@dataclass(frozen=True)
class Service:
    """One of the four servers, whether Docker runs it or not."""

    name: str
    variable: str
    port: int
    programs: tuple[str, ...]  # needed without Docker
    image_megabytes: int

    @property
    def container(self) -> str:
        return f"{self.name}-test"

    @property
    def is_replaced(self) -> bool:
        """Whether its variable names another server."""
        url = os.environ.get(self.variable, "")
        hosts = url.partition("://")[2].partition("/")[0].partition("?")[0].rpartition("@")[2]
        default_hosts = {f"{host}:{self.port}" for host in (ports.LOOPBACK, "localhost")}
        return bool(url) and default_hosts.isdisjoint(hosts.lower().split(","))


SERVICES = (
    Service("postgres", "DATABASE_URL", OF_TESTS.postgres, ("postgres",), 450),
    Service("redis", "REDIS_URL", OF_TESTS.redis, ("redis-server",), 120),
    Service("rabbitmq", "RABBITMQ_URL", OF_TESTS.rabbitmq, ("rabbitmq-server", "epmd"), 250),
    Service(
        "elasticsearch",
        "ELASTICSEARCH_URL",
        OF_TESTS.elasticsearch,
        ("java", "elasticsearch"),
        1450,
    ),
)
OF_SERVERS = tuple(name for service in SERVICES for name in service.programs)
# Tests start these programs themselves, including a PostgreSQL and a Redis that they may damage.
FURTHER = (
    *("postgres", "redis-server", "redis-cli", "haproxy", "caddy", "pgbouncer"),
    *("promtool", "chromium", "fonts", "curl", "openssl", "ps"),
)
OF_LONG_TESTS = ("new-caddy", "nginx", "systemd-analyze", "weed", "whole-chromium")
