"""The servers and the other programs that the tests need."""

import os
from dataclasses import dataclass

from deploy.local import ports
from deploy.services.servers import TEST_PORTS


@dataclass(frozen=True)
class Service:
    """One of the four servers, whether Docker runs it or not."""

    name: str
    variable: str
    port: int
    programs: tuple[str, ...]  # the programs that are needed to run it without Docker
    image_megabytes: int

    @property
    def container(self) -> str:
        return f"{self.name}-test"

    @property
    def is_replaced(self) -> bool:
        """Whether its URL variable points to a different server than the local test server."""
        url = os.environ.get(self.variable, "")
        hosts = url.partition("://")[2].partition("/")[0].partition("?")[0].rpartition("@")[2]
        default_hosts = {f"{host}:{self.port}" for host in (ports.LOOPBACK, "localhost")}
        return bool(url) and default_hosts.isdisjoint(hosts.lower().split(","))


SERVICES = (
    Service("postgres", "DATABASE_URL", TEST_PORTS.postgres, ("postgres",), 450),
    Service("redis", "REDIS_URL", TEST_PORTS.redis, ("redis-server",), 120),
    Service("rabbitmq", "RABBITMQ_URL", TEST_PORTS.rabbitmq, ("rabbitmq-server", "epmd"), 250),
    Service(
        "elasticsearch",
        "ELASTICSEARCH_URL",
        TEST_PORTS.elasticsearch,
        ("java", "elasticsearch"),
        1450,
    ),
)
SERVER_PROGRAMS = tuple(name for service in SERVICES for name in service.programs)
# Tests start these programs themselves, including a PostgreSQL and a Redis that they may damage.
EXTRA_PROGRAMS = (
    *("postgres", "redis-server", "redis-cli", "haproxy", "caddy", "nginx", "pgbouncer"),
    *("promtool", "chromium", "fonts", "curl", "openssl", "ps"),
)
LONG_TEST_PROGRAMS = ("grpcurl", "new-caddy", "systemd-analyze", "weed", "whole-chromium")
# Only the long tests of `tests/browser` need these.
OTHER_BROWSER_PROGRAMS = ("WebKitWebDriver", "MiniBrowser", "Xvfb", "firefox-esr", "geckodriver")
