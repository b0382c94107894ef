"""A Redis Cluster on this machine, for tests and benchmarks: redis-server processes on loopback.

`redis-cli --cluster` creates and changes it, following docs/operations/redis-cluster.md.
"""

import os
import shutil
import ssl
import subprocess
import tempfile
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from types import TracebackType
from typing import Any, Self
from urllib.parse import quote

import redis

from deploy.local import commands, ports
from deploy.local.conditions import wait_until
from deploy.local.errors import DeployError
from deploy.services import programs
from deploy.services.launching import BASE_ENVIRONMENT

SLOT_COUNT = 16_384
_START_SECONDS = 60.0
_MAX_START_ATTEMPTS = 3  # another process may take a port after it was found free


@dataclass(frozen=True)
class Security:
    """The password and TLS settings that nodes require. Keys and certificates are PEM paths."""

    password: str = ""
    certificate: str = ""
    key: str = ""
    authority: str = ""

    def server_options(self, port: int) -> list[str]:
        options = ["--requirepass", self.password, "--masterauth", self.password]
        if not self.certificate:
            return [*options, "--port", str(port)]
        return [
            *options,
            *("--port", "0", "--tls-port", str(port), "--tls-auth-clients", "no"),
            *("--tls-cluster", "yes", "--tls-replication", "yes"),
            *("--tls-cert-file", self.certificate, "--tls-key-file", self.key),
            *("--tls-ca-cert-file", self.authority),
        ]

    def connect(self, port: int) -> redis.Redis:
        return redis.Redis(
            port=port,
            host=ports.LOOPBACK,
            password=self.password or None,
            ssl=bool(self.certificate),
            ssl_ca_certs=self.authority or None,
            ssl_exclude_verify_flags=[ssl.VERIFY_X509_STRICT],  # as the site's clients do
            decode_responses=True,
            socket_timeout=5,
        )

    def cli_options(self) -> list[str]:
        return ["--tls", "--cacert", self.authority] if self.certificate else []


class Node:
    """One redis-server, running or not. A restart keeps its ports and id, but loses its data."""

    def __init__(self, folder: Path, options: Sequence[str], security: Security) -> None:
        self._folder = folder
        self._options = options
        self._security = security
        self._process: subprocess.Popen[bytes] | None = None
        self.port = ports.find_free()
        self._bus_port = ports.find_free()
        self.id = ""

    @property
    def address(self) -> str:
        return f"{ports.LOOPBACK}:{self.port}"

    @property
    def pid(self) -> int:
        """The pid of the process that was started last."""
        return self._process.pid if self._process else 0

    @property
    def is_running(self) -> bool:
        return self._process is not None and self._process.poll() is None

    def start(self) -> None:
        self._folder.mkdir(exist_ok=True)
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(
                [
                    str(programs.get("redis-server")),
                    *("--bind", ports.LOOPBACK),  # this also applies to the cluster bus
                    *("--cluster-enabled", "yes", "--cluster-port", str(self._bus_port)),
                    *self._security.server_options(self.port),
                    *("--save", "", "--appendonly", "no", "--dir", str(self._folder)),
                    *self._options,
                ],
                env=BASE_ENVIRONMENT,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )

    def wait_until_ready(self) -> bool:
        """Waits until the node responds. Returns False if it exited, as when its port is taken."""
        wait_until(lambda: not self.is_running or self._responds(), _START_SECONDS)
        if self.is_running:
            self.id = self.run("CLUSTER MYID")
        return self.is_running

    def run(self, *command: str) -> Any:
        """Runs a command on this node, and returns the reply as redis-py parses it."""
        with self._security.connect(self.port) as client:
            return client.execute_command(*command)

    def kill(self) -> None:
        if self._process is not None:
            self._process.kill()
            self._process.wait()

    def describe_exit(self) -> str:
        return f"redis-server on port {self.port} ended:\n{self._log.read_text()[-2000:]}"

    @property
    def _log(self) -> Path:
        return self._folder / "redis.log"

    def _responds(self) -> bool:
        with suppress(redis.ConnectionError):
            return bool(self.run("PING"))
        return False


class RedisClusterServers:
    """A context manager that forms the cluster at entry and ends its processes at exit."""

    def __init__(
        self,
        masters: int = 3,
        replicas: int = 1,
        *,
        node_timeout_seconds: float = 2.0,
        security: Security = Security(),
    ) -> None:
        """Configures a cluster with `replicas` replicas for each master.

        After `node_timeout_seconds` the other nodes regard a silent master as failed. A short
        timeout makes a busy machine fail over needlessly.
        """
        self._replicas = replicas
        self._security = security
        self._options = [
            *("--cluster-node-timeout", str(round(node_timeout_seconds * 1000))),
            # If a master fails, the cluster keeps serving the slots of the other masters.
            *("--cluster-require-full-coverage", "no"),
            *("--repl-diskless-sync-delay", "0"),  # replicas are in sync at once
        ]
        self._folder = Path(tempfile.mkdtemp(prefix="microblog-cluster-"))
        self._node_count = 0
        self._size = masters * (1 + replicas)
        self.nodes: list[Node] = []

    def __enter__(self) -> Self:
        try:
            self._form()
        except BaseException:
            self.end()
            raise
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        self.end()

    def end(self) -> None:
        """Kills all nodes and deletes their files."""
        for node in self.nodes:
            node.kill()
        shutil.rmtree(self._folder, ignore_errors=True)

    @property
    def url(self) -> str:
        """A value for `REDIS_URL`: all nodes that were not removed, running or not."""
        scheme = "rediss" if self._security.certificate else "redis"
        password = quote(self._security.password, safe="")
        addresses = ",".join(node.address for node in self.nodes)
        return f"{scheme}+cluster://{f':{password}@' * bool(password)}{addresses}"

    def masters(self) -> list[Node]:
        """Returns the running masters that serve slots, sorted by their first slot."""
        first_slots = [(slots[0], node) for node, slots in self._slots().items() if slots]
        return [node for _, node in sorted(first_slots, key=lambda pair: pair[0])]

    def replicas_of(self, master: Node) -> list[Node]:
        """Returns the running replicas of this master."""
        view = self._view(self._any_running())
        return [
            node
            for node in self.nodes
            if node.is_running and view.get(node.address, {}).get("master_id") == master.id
        ]

    def count_slots(self, node: Node) -> int:
        return len(self._slots().get(node, []))

    def kill_master(self, index: int = 0) -> Node:
        """Kills one of `masters()`. `wait_healthy` waits for the failover."""
        node = self.masters()[index]
        node.kill()
        return node

    def restart(self, node: Node) -> None:
        """Starts a node that was killed. If a replica took over, the node becomes its replica."""
        node.start()
        if not node.wait_until_ready():
            raise DeployError(node.describe_exit())

    def add_master(self) -> Node:
        """Adds a new master without slots."""
        return self._add()

    def add_replica(self, master: Node) -> Node:
        return self._add("--cluster-slave", "--cluster-master-id", master.id)

    def move_slots(self, source: Node, target: Node, count: int) -> None:
        """Moves slots with their keys, while clients use them."""
        self._manage(
            *("reshard", self._any_running().address, "--cluster-yes"),
            *("--cluster-from", source.id, "--cluster-to", target.id),
            *("--cluster-slots", str(count)),
        )
        self.wait_healthy()

    def remove_node(self, node: Node, *, should_kill: bool = True) -> None:
        """Removes the node from the cluster, after moving its slots to the smallest master.

        `redis-cli --cluster rebalance` cannot be used: a master becomes a replica when its last
        slot moves, and refuses the command that sets the owner of the next slot.
        """
        if slots := self.count_slots(node):
            others = [master for master in self.masters() if master is not node]
            self.move_slots(node, min(others, key=self.count_slots), slots)
        other = next(
            candidate for candidate in self.nodes if candidate.is_running and candidate is not node
        )
        self._manage("del-node", other.address, node.id)
        if should_kill:
            node.kill()
        self.nodes.remove(node)
        self.wait_healthy()

    def wait_healthy(self, seconds: float = _START_SECONDS) -> None:
        """Waits until running nodes serve all slots, all agree on that, and replicas are in sync.

        Raises TimeoutError after `seconds`.
        """
        wait_until(self.is_healthy, seconds, poll_seconds=0.05)

    def is_healthy(self) -> bool:
        running_nodes = [node for node in self.nodes if node.is_running]
        if not all(_is_serving(node) for node in running_nodes):
            return False
        views = [_summarize(self._view(node)) for node in running_nodes]
        owners = {name for name, (_, _, slots) in views[0].items() if slots}
        addresses = {node.address for node in running_nodes}
        return all(view == views[0] for view in views) and owners <= addresses <= set(views[0])

    def _form(self) -> None:
        self.nodes = [self._make_node() for _ in range(self._size)]
        self._start(self.nodes)
        self._manage(
            *("create", *(node.address for node in self.nodes)),
            *("--cluster-replicas", str(self._replicas), "--cluster-yes"),
        )
        self.wait_healthy()

    def _make_node(self) -> Node:
        self._node_count += 1
        return Node(self._folder / str(self._node_count), self._options, self._security)

    def _start(self, nodes: list[Node]) -> None:
        """Starts the nodes in parallel. A node whose port is taken is replaced in `nodes`."""
        for node in nodes:
            node.start()
        for index, node in enumerate(nodes):
            for _ in range(_MAX_START_ATTEMPTS):
                if nodes[index].wait_until_ready():
                    break
                nodes[index] = self._make_node()
                nodes[index].start()
            else:
                raise DeployError(node.describe_exit())

    def _add(self, *options: str) -> Node:
        new_nodes = [self._make_node()]
        existing_address = self._any_running().address
        self._start(new_nodes)
        self.nodes += new_nodes
        self._manage("add-node", new_nodes[0].address, existing_address, *options)
        self.wait_healthy()
        return new_nodes[0]

    def _slots(self) -> dict[Node, list[int]]:
        """Returns the slots that each running node serves."""
        view = self._view(self._any_running())
        return {
            node: [
                slot
                for first, *last in view.get(node.address, {}).get("slots", [])
                for slot in range(int(first), int(last[0] if last else first) + 1)
            ]
            for node in self.nodes
            if node.is_running
        }

    def _any_running(self) -> Node:
        return next(node for node in self.nodes if node.is_running)

    @staticmethod
    def _view(node: Node) -> dict[str, dict[str, Any]]:
        """Returns the cluster as this node sees it, by address."""
        view: dict[str, dict[str, Any]] = node.run("CLUSTER NODES")
        return view

    def _manage(self, *arguments: str) -> None:
        manage(*arguments, security=self._security)


def manage(*arguments: str, security: Security) -> None:
    """Runs `redis-cli --cluster`."""
    login = {"REDISCLI_AUTH": security.password} if security.password else {}
    options = (*security.cli_options(), "--cluster", *arguments)
    commands.run(programs.get("redis-cli"), *options, HOME=os.devnull, **login)


def _is_serving(node: Node) -> bool:
    information: dict[str, str] = node.run("CLUSTER INFO")
    replication: dict[str, Any] = node.run("INFO", "replication")
    return (
        information["cluster_state"] == "ok"
        and int(information["cluster_slots_ok"]) == SLOT_COUNT
        and replication.get("master_link_status", "up") == "up"
    )


def _summarize(view: dict[str, dict[str, Any]]) -> dict[str, tuple[str, str, str]]:
    """Returns each node's role, master and slots. All nodes must agree on these."""
    return {
        address: (
            node["flags"].replace("myself,", ""),
            node["master_id"],
            "" if "fail" in node["flags"] else str(node["slots"]),
        )
        for address, node in view.items()
    }
