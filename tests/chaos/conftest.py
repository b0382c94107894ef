"""Starts a separate system for the chaos tests, with its own servers, ports and processes."""

import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import pytest

from deploy.local import ports
from deploy.services.servers import PASSWORD, USER, Ports, list_servers
from tests.chaos import privileges
from tests.chaos.deployment import Deployment, is_ready, process_component, wait_for_all
from tests.chaos.faults import Targets
from tests.chaos.outside import Outside
from tests.support.plugins.programs import require_program
from tests.support.servers.certificates import Authority
from tests.support.servers.components import server_component
from tests.support.servers.own_postgres import postgres_url
from tests.support.servers.peers import Peer
from tests.support.servers.proxy import Proxy
from tests.support.servers.redis_cluster import make_cluster

# The Redis Cluster's node timeout. It is long enough that a stall of the machine does not look like
# a dead master.
NODE_TIMEOUT_SECONDS = 4.0


@dataclass(frozen=True)
class Chaos:
    """The command-line options."""

    seed: int
    seconds: float
    faults: list[str]  # empty for all


@pytest.fixture
def chaos(request: pytest.FixtureRequest) -> Chaos:
    option = request.config.getoption
    faults = option("chaos_faults").replace(",", " ").split()
    return Chaos(option("chaos_seed"), option("chaos_seconds"), faults)


@pytest.fixture(scope="session")
def outside(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Outside]:
    with Outside(Authority(tmp_path_factory.mktemp("outside"))) as server:
        yield server


@pytest.fixture(scope="session")
def remote_host(outside: Outside) -> Iterator[Peer]:
    with Peer(outside.authority, "127.0.0.1") as peer:
        yield peer


@pytest.fixture(scope="session")
def deployment(
    request: pytest.FixtureRequest, outside: Outside, remote_host: Peer
) -> Iterator[Deployment]:
    """Depends on `remote_host`, so that the peer outlives the workers that deliver to it."""
    for name in ("postgres", "redis-server", "rabbitmq-server", "epmd", "java", "elasticsearch"):
        require_program(name)
    with ExitStack() as stack:
        folder = Path(tempfile.mkdtemp(prefix="microblog-chaos-", dir="/var/tmp"))
        stack.callback(shutil.rmtree, folder, ignore_errors=True)
        folder.chmod(0o755)  # PostgreSQL's user needs access to its subfolder
        (folder / "log").mkdir()
        server_ports = Ports(*(ports.find_free() for _ in range(8)))
        servers = list_servers(folder, clone=folder, server_ports=server_ports, is_short_lived=True)
        cluster = None
        if request.config.getoption("chaos_redis") == "cluster":
            servers = [server for server in servers if server.name != "redis"]
            cluster = stack.enter_context(
                make_cluster(3, 1, node_timeout_seconds=NODE_TIMEOUT_SECONDS)
            )
        server_components = {
            server.name: server_component(server, folder / "log") for server in servers
        }
        for server in servers:
            server_components[server.name].start()
            stack.callback(server_components[server.name].end)
        wait_for_all({server.name: server.is_ready for server in servers})
        privileges.create_role(postgres_url(server_ports.postgres))

        proxies = {
            "postgres": Proxy(server_ports.postgres),
            "rabbitmq": Proxy(server_ports.rabbitmq),
            "elasticsearch": Proxy(server_ports.elasticsearch),
        }
        if cluster is None:
            proxies["redis"] = Proxy(server_ports.redis)
            redis_url = f"redis://127.0.0.1:{proxies['redis'].port}/0"
        else:
            redis_url = cluster.url
        for proxy in proxies.values():
            stack.callback(proxy.close)
        users, tweets, first, second, standby_port = (ports.find_free() for _ in range(5))
        environment = {
            "DATABASE_URL": privileges.with_role(
                postgres_url(proxies["postgres"].port, standby_port)
            ),
            "REDIS_URL": redis_url,
            "RABBITMQ_URL": f"amqp://{USER}:{PASSWORD}@127.0.0.1:{proxies['rabbitmq'].port}/%2F",
            "ELASTICSEARCH_URL": f"http://127.0.0.1:{proxies['elasticsearch'].port}",
            "USERS_GRPC": f"127.0.0.1:{users}",
            "TWEETS_GRPC": f"127.0.0.1:{tweets}",
            "USERS_GRPC_LISTEN": f"127.0.0.1:{users}",
            "TWEETS_GRPC_LISTEN": f"127.0.0.1:{tweets}",
            "DATA_DIR": str(folder),
            "MEDIA_DIR": str(folder / "test_media"),
            "FEDERATION": "open",
            "SITE_URL": f"https://127.0.0.1:{first}",
            **outside.environment,
        }
        web_urls = [f"http://127.0.0.1:{port}" for port in (first, second)]
        processes = [
            process_component(folder, environment, name, *arguments)
            for name, *arguments in (
                ("accounts", "run_grpc_server", "accounts"),
                ("tweets", "run_grpc_server", "tweets"),
                ("relay", "run_outbox_relay"),
                ("first feed worker", "run_feed_worker"),
                ("second feed worker", "run_feed_worker"),
                ("search worker", "run_search_worker"),
                ("tweets worker", "run_tweets_worker"),
                ("first notifications worker", "run_notifications_worker"),
                ("second notifications worker", "run_notifications_worker"),
                ("media worker", "run_media_worker"),
                ("live worker", "run_live_worker"),
                ("first web", "serve", "--port", str(first)),
                ("second web", "serve", "--port", str(second)),
            )
        ]
        new_deployment = Deployment(
            targets=Targets(
                processes=processes,
                servers=[
                    component for name, component in server_components.items() if name != "epmd"
                ],
                proxies=proxies,
                rabbitmq=server_components["rabbitmq"],
                rabbitmq_environment=next(
                    server.environment for server in servers if server.name == "rabbitmq"
                ),
                postgres_url=postgres_url(server_ports.postgres),
                elasticsearch_url=f"http://127.0.0.1:{server_ports.elasticsearch}",
                redis_port=server_ports.redis,
                postgres_log=folder / "log" / "postgres.log",
                cluster=cluster,
            ),
            components=[*server_components.values(), *processes],
            webs=web_urls,
            environment=environment,
            management=f"http://127.0.0.1:{server_ports.rabbitmq_management}/api",
            folder=folder,
            standby_port=standby_port,
        )
        migrated = new_deployment.manage("migrate", "--verbosity", "0")
        assert migrated.returncode == 0, migrated.stderr
        for process in processes:
            process.start()
            stack.callback(process.end)
        wait_for_all({web: partial(is_ready, web) for web in web_urls})
        yield new_deployment


def print_line(capsys: pytest.CaptureFixture[str], line: str) -> None:
    with capsys.disabled():
        sys.stdout.write(f"{line}\n")
        sys.stdout.flush()
