"""The programs of each topology and their ports.

HAProxy's configuration for a topology is `one.cfg` or `services.cfg`.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field

from deploy.services import programs

SERVICES = ("accounts", "tweets", "feed", "search", "notifications", "media")
# These services run inside the processes of the notifications and media services.
_HOSTED_SERVICES = ("moderation", "archives", "federation")
TOPOLOGIES = ("one", "services", "databases")

PGBOUNCER = "pgbouncer"
# A rolling restart leaves these programs running. The values are the names of their ports.
PERSISTENT_PROGRAM_PORTS = {"proxy": "PORT", PGBOUNCER: "PGBOUNCER"}

# The gRPC servers by the name of their programs: the services that they serve, and their offset
# from the first gRPC port.
_GRPC_SERVERS = {
    "accounts": (["accounts"], 0),
    "tweets": (["tweets"], 1),
    "notifications": (["notifications", "media"], 2),
    "feed": (["feed", "search"], 3),
}
_COPIES = (1, 2)
_DRAIN_OPTIONS = ("--drain", "2")
_WEB_PORTS = [
    f"{program}_{copy}"
    for program in (
        *("WEB", "WEB_ACCOUNTS", "WEB_TWEETS", "WEB_FEED", "WEB_SEARCH", "WEB_PAGES"),
        "WEB_NOTIFICATIONS",
        "LIVE",
        "WEB_MEDIA",
    )
    for copy in _COPIES
]


@dataclass(frozen=True)
class Program:
    name: str
    command: list[str]
    environment: dict[str, str] = field(default_factory=dict)  # added to the stack's environment

    @property
    def is_background(self) -> bool:
        """Whether it publishes or handles events."""
        return self.name == "relay" or "_worker" in self.name

    @property
    def signs_tokens(self) -> bool:
        """Whether it needs the JWT signing key, because it runs the accounts service."""
        return self.name.startswith(
            ("web_1", "web_2", "web_accounts", "web_pages", "accounts_grpc")
        )

    @property
    def listens_for_notifications(self) -> bool:
        """Whether it uses LISTEN, which does not work through a pool in transaction mode."""
        return self.name == "relay"


def choose_ports(first: int, first_grpc: int) -> dict[str, int]:
    """Returns the ports under the names that haproxy.cfg and the commands use."""
    ports = {"PORT": first, "PROXY_ADMIN": first + 100, "PGBOUNCER": first + 99}
    ports |= {name: first + 101 + index for index, name in enumerate(_WEB_PORTS)}
    for copy in _COPIES:
        for name, (_, offset) in _GRPC_SERVERS.items():
            ports[f"{name.upper()}_GRPC_{copy}"] = first_grpc + 10 * (copy - 1) + offset
    return ports


def name_databases(topology: str, stack: str) -> dict[str, str]:
    """Returns the database name of each service."""
    is_per_service = topology == "databases"
    return {
        service: f"{stack}_{service}" if is_per_service else stack
        for service in (*SERVICES, *_HOSTED_SERVICES)
    }


def list_programs(topology: str, ports: dict[str, int], folder: str) -> list[Program]:
    is_split = topology != "one"
    web_servers = _split_web_servers(ports) if is_split else _combined_web_servers(ports)
    return [
        Program("proxy", _haproxy("services" if is_split else "one")),
        Program(PGBOUNCER, [str(programs.get("pgbouncer")), f"{folder}/pgbouncer.ini"]),
        *web_servers,
        *_live_servers(ports),
        *_media_servers(ports),
        *_grpc_servers(ports, is_split=is_split),
        *_background_programs(is_split=is_split),
    ]


def _haproxy(layout: str) -> list[str]:
    files = ("deploy/stack/haproxy.cfg", f"deploy/stack/{layout}.cfg")
    options = [word for file in files for word in ("-f", file)]
    return [str(programs.get("haproxy")), "-W", "-db", *options]


def _combined_web_servers(ports: dict[str, int]) -> Iterator[Program]:
    """Yields two web processes that each serve all services."""
    for copy in _COPIES:
        yield Program(
            f"web_{copy}", _manage("serve", "--port", str(ports[f"WEB_{copy}"]), *_DRAIN_OPTIONS)
        )


def _live_servers(ports: dict[str, int]) -> Iterator[Program]:
    for copy in _COPIES:
        command = _manage("run_live_server", "--port", str(ports[f"LIVE_{copy}"]), *_DRAIN_OPTIONS)
        yield Program(f"live_{copy}", command, {"SERVICES": "live"})


def _media_servers(ports: dict[str, int]) -> Iterator[Program]:
    """Yields the media servers. They also handle the pages' upload forms, without an RPC."""
    for copy in _COPIES:
        command = _manage(
            "run_media_server", "--port", str(ports[f"WEB_MEDIA_{copy}"]), *_DRAIN_OPTIONS
        )
        yield Program(f"web_media_{copy}", command, {"SERVICES": "media,web", "MEDIA_GRPC": ""})


def grpc_target(name: str, ports: dict[str, int]) -> str:
    addresses = [f"127.0.0.1:{ports[f'{name.upper()}_GRPC_{copy}']}" for copy in _COPIES]
    return f"ipv4:{','.join(addresses)}"


def _split_web_servers(ports: dict[str, int]) -> Iterator[Program]:
    """Yields web processes for each service. `pages` serves the schema, admin and gateways."""
    pages_environment = {
        "FEED_GRPC": grpc_target("feed", ports),
        "SEARCH_GRPC": grpc_target("feed", ports),
    }
    for service in (*SERVICES, "pages"):
        if service == "media":  # has its own servers in every topology
            continue
        for copy in _COPIES:
            name = f"web_{service}_{copy}"
            command = _manage("serve", "--port", str(ports[name.upper()]), *_DRAIN_OPTIONS)
            yield Program(
                name, command, pages_environment if service == "pages" else {"SERVICES": service}
            )


def _grpc_servers(ports: dict[str, int], *, is_split: bool) -> Iterator[Program]:
    """Yields the gRPC servers.

    The feed and search services need a server only in a split topology. Otherwise the web processes
    call them in-process.
    """
    for kind, (services, _) in _GRPC_SERVERS.items():
        if kind == "feed" and not is_split:
            continue
        for copy in _COPIES:
            name = f"{kind}_grpc_{copy}"
            address = f"127.0.0.1:{ports[name.upper()]}"
            command = _manage("run_grpc_server", *services, "--listen", address)
            yield Program(name, command, {"SERVICES": ",".join(services)} if is_split else {})


def _background_programs(*, is_split: bool) -> Iterator[Program]:
    yield Program("relay", _manage("run_outbox_relay"))
    workers = {
        "tweets_worker": "tweets",
        "feed_worker_1": "feed",
        "feed_worker_2": "feed",
        "search_worker": "search",
        "notifications_worker": "notifications",
        "media_worker": "media",
        "live_worker": "live",
    }
    for name, service in workers.items():
        environment = {"SERVICES": service} if is_split else {}
        yield Program(name, _manage(f"run_{service}_worker"), environment)


def _manage(*arguments: str) -> list[str]:
    return ["python", "manage.py", *arguments]
