"""Runs PostgreSQL and Redis with TLS, and TLS proxies for RabbitMQ and Elasticsearch.

Their certificate is for 127.0.0.1 and not for localhost.
"""

import shutil
import ssl
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from urllib.parse import quote, urlencode, urlsplit

from django.conf import settings

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.services.servers import DATABASE, PASSWORD, USER, Ports, Server, list_servers
from tests.support.plugins.programs import require_program
from tests.support.servers.certificates import Authority
from tests.support.servers.components import server_component
from tests.support.servers.proxy import Proxy

REDIS_PASSWORD = "a/b@c"  # must be percent-encoded in a URL


@dataclass(frozen=True)
class Servers:
    ports: Mapping[str, int]
    authority: str
    other_authority: str

    def urls(self, *, host: str = "127.0.0.1", authority: str = "") -> dict[str, str]:
        """Returns the URL variables, with the CA file `authority` where a URL can specify it."""
        addresses = {name: f"{host}:{port}" for name, port in self.ports.items()}
        user, redis = f"{USER}:{PASSWORD}", f"rediss://:{quote(REDIS_PASSWORD, safe='')}"
        urls = {
            "DATABASE_URL": f"postgres://{user}@{addresses['postgres']}/{DATABASE}",
            "REDIS_URL": f"{redis}@{addresses['redis']}/0",
            "RABBITMQ_URL": f"amqps://{user}@{addresses['rabbitmq']}/%2F",
            "ELASTICSEARCH_URL": f"https://{user}@{addresses['elasticsearch']}",
        }
        if authority:
            for name, parameters in {
                "DATABASE_URL": {"sslmode": "verify-full", "sslrootcert": authority},
                "REDIS_URL": {"ssl_ca_certs": authority},
                "RABBITMQ_URL": {"ssl_options": repr({"cafile": authority})},
            }.items():
                urls[name] += f"?{urlencode(parameters)}"
        return urls


@contextmanager
def serving() -> Iterator[Servers]:
    require_program("postgres")
    require_program("redis-server")
    with ExitStack() as stack:
        folder = Path(tempfile.mkdtemp(prefix="microblog-tls-", dir="/var/tmp"))
        stack.callback(shutil.rmtree, folder, ignore_errors=True)
        folder.chmod(0o755)  # lets PostgreSQL's user enter the folder
        (folder / "log").mkdir()
        authority = Authority(folder, is_minimal=True)
        certificate, key = authority.issue("server", is_for_localhost=False)

        server_ports = Ports(postgres=ports.find_free(), redis=ports.find_free())
        servers = {
            server.name: server
            for server in list_servers(folder, clone=folder, server_ports=server_ports)
        }
        for server in (
            _postgres(servers["postgres"], certificate, key),
            _redis(servers["redis"], certificate, key),
        ):
            component = server_component(server, folder / "log")
            stack.callback(component.end)
            component.start()
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        context.load_cert_chain(certificate, key)
        tls_ports = {"postgres": server_ports.postgres, "redis": server_ports.redis}
        for name, url in {
            "rabbitmq": settings.RABBITMQ_URL,
            "elasticsearch": settings.ELASTICSEARCH_URL,
        }.items():
            proxy = Proxy(urlsplit(str(url)).port or 0, context=context)
            stack.callback(proxy.close)
            tls_ports[name] = proxy.port
        wait_until(servers["postgres"].is_ready)
        wait_until(lambda: ports.accepts_connections(server_ports.redis))
        yield Servers(tls_ports, authority.file, Authority(folder, "other").file)


def _postgres(server: Server, certificate: str, key: str) -> Server:
    key_copy = server.folder / "server.key"

    def prepare() -> None:
        server.prepare()
        shutil.copy(key, key_copy)
        shutil.chown(key_copy, server.user or -1)
        key_copy.chmod(0o600)

    options = {"ssl": "on", "ssl_cert_file": certificate, "ssl_key_file": str(key_copy)}
    words = [word for name, value in options.items() for word in ("-c", f"{name}={value}")]
    return replace(server, prepare=prepare, command=lambda: [*server.command(), *words])


def _redis(server: Server, certificate: str, key: str) -> Server:
    def command() -> list[str]:
        plain = server.command()
        port = plain[plain.index("--port") + 1]
        return [
            *plain,
            *("--port", "0", "--tls-port", port, "--tls-auth-clients", "no"),
            *("--tls-cert-file", certificate, "--tls-key-file", key),
            *("--requirepass", REDIS_PASSWORD),
        ]

    return replace(server, command=command)
