"""Commands that are pipelined to one server, and to the nodes of a cluster."""

import threading
from collections.abc import Callable, Iterator
from contextlib import closing
from urllib.parse import urlsplit

import pytest
import redis
from django.conf import settings

from common.errors import NodeDown
from common.redis.client import redis_client
from common.redis.commands import Keys, exchange, run, run_all
from common.redis.lanes import WINDOW_SIZE, Batch
from common.redis.nodes import NodeConnection, nodes, pack, thread_connections
from common.redis.scripts import Script
from deploy.local import claims
from deploy.local.conditions import wait_until
from deploy.local.redis_cluster import RedisClusterServers
from tests.support.servers.proxy import Proxy
from tests.support.servers.redis_cluster import (
    NODE_TIMEOUT_SECONDS,
    Move,
    count_errors,
    make_cluster,
    node_of,
    on_cluster,
    with_redis,
    without,
)

pytestmark = [pytest.mark.real, pytest.mark.slow]

ONE, CLUSTER = "one server", "cluster"
NAMES = [f"key:{number}" for number in range(6 * WINDOW_SIZE)]
VALUES = [name.encode() for name in NAMES]


@pytest.fixture(params=[ONE, CLUSTER])
def servers(request: pytest.FixtureRequest) -> Iterator[None]:
    if request.param == ONE:
        yield
        return
    with on_cluster(request.getfixturevalue("redis_cluster")):
        claims.empty_redis(redis_client())
        yield


@pytest.fixture(scope="module")
def own_servers() -> Iterator[RedisClusterServers]:
    """A cluster whose nodes the tests kill, and whose slots they move."""
    with make_cluster(replicas=0, node_timeout_seconds=NODE_TIMEOUT_SECONDS) as servers:
        yield servers


@pytest.fixture
def own_cluster(own_servers: RedisClusterServers) -> Iterator[RedisClusterServers]:
    with on_cluster(own_servers):
        claims.empty_redis(redis_client())
        yield own_servers


@pytest.fixture
def proxy() -> Iterator[Proxy]:
    """Before one server."""
    url = urlsplit(str(settings.REDIS_URL))
    with (
        closing(Proxy(url.port or 0)) as proxy,
        with_redis(f"redis://127.0.0.1:{proxy.port}{url.path}"),
    ):
        yield proxy
        proxy.cut()


def write() -> None:
    assert set(run_all([("SET", name, name) for name in NAMES])) == {b"OK"}


def gets() -> Iterator[Batch]:
    yield from Keys(NAMES).batches("GET")


def collect(batches: Iterator[Batch]) -> list[bytes]:
    """The replies in the order of the names."""
    found: dict[int, bytes] = {}
    for batch, replies in exchange(batches):
        found |= zip(batch.positions, replies, strict=True)
    return [found[position] for position in range(len(found))]


def close_idle() -> None:
    """The servers close this thread's connections."""
    for connection in thread_connections():
        if connection.node in nodes().all():
            client_id = connection.run(pack("CLIENT", "ID"))  # an earlier test may have closed it
            killer = NodeConnection(connection.node, idle=[])
            assert killer.run(pack("CLIENT", "KILL", "ID", client_id)) == 1
            killer.close()


@pytest.mark.usefixtures("servers")
def test_replies_come_in_the_order_of_the_commands() -> None:
    write()

    assert run_all([("GET", name) for name in NAMES]) == VALUES
    assert collect(gets()) == VALUES


@pytest.mark.usefixtures("servers")
def test_an_error_is_among_the_replies() -> None:
    run("RPUSH", "list", "item")
    run("SET", "text", "value")

    first, error, last = run_all([("GET", "text"), ("GET", "list"), ("GET", "text")])

    assert first == last == b"value"
    assert isinstance(error, redis.ResponseError)
    with pytest.raises(redis.ResponseError, match="WRONGTYPE"):
        run("GET", "list")


@pytest.mark.usefixtures("servers")
def test_connections_that_the_server_closed_are_replaced() -> None:
    write()
    for _ in range(2):
        close_idle()
        assert run_all([("GET", name) for name in NAMES]) == VALUES


@pytest.mark.usefixtures("proxy")
def test_windows_in_flight_are_sent_again_once(proxy: Proxy) -> None:
    write()

    def cutting(windows: range) -> Iterator[Batch]:
        """Cuts the connection, if it is open, before it sends these windows."""
        for number, batch in enumerate(gets()):
            if number in windows:
                proxy.cut()
            yield batch

    assert collect(cutting(range(2, 3))) == VALUES
    with pytest.raises(redis.ConnectionError):
        collect(cutting(range(2, 6)))
    assert collect(gets()) == VALUES


@pytest.mark.usefixtures("servers")
def test_a_consumer_that_stops_leaves_no_replies_behind() -> None:
    write()
    for stop in range(3):
        for count, _ in enumerate(exchange(gets())):
            if count == stop:
                break
        assert run_all([("GET", name) for name in NAMES[:50]]) == VALUES[:50]

    with pytest.raises(ZeroDivisionError):
        list(exchange(batch for batch in gets() if len(batch.positions) / 0))
    assert run_all([("GET", name) for name in NAMES[:50]]) == VALUES[:50]


@pytest.mark.usefixtures("servers")
def test_commands_between_the_batches_get_their_own_replies() -> None:
    write()
    between = []

    def batches() -> Iterator[Batch]:
        for batch in gets():
            yield batch
            between.append(run_all([("GET", name) for name in NAMES[:50]]))

    assert collect(batches()) == VALUES
    assert between
    assert all(replies == VALUES[:50] for replies in between)


@pytest.mark.usefixtures("servers")
def test_threads_have_connections_of_their_own() -> None:
    write()
    found: list[list[bytes]] = []
    threads = [threading.Thread(target=lambda: found.append(collect(gets()))) for _ in range(4)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    assert found == [VALUES] * 4


@pytest.mark.usefixtures("servers")
def test_a_script_that_the_nodes_forgot_is_sent_again() -> None:
    echo = Script("return {KEYS[1], ARGV[1]}")
    for _ in range(2):
        for node in nodes().all():
            with node.connection() as connection:
                connection.send(pack("SCRIPT", "FLUSH"))
                assert connection.receive(1) == [b"OK"]
        names = NAMES[:20]
        replies = run_all([echo.command([name], [name]) for name in names])
        assert replies == [[name.encode()] * 2 for name in names]


class TestNodeDown:
    def test_a_node_that_refuses_writes_does_not_stop_the_others(
        self, own_cluster: RedisClusterServers
    ) -> None:
        full = node_of(own_cluster, "key:0")
        full.run("CONFIG SET", "maxmemory", "1")
        try:
            commands = [("SET", name, "value") for name in NAMES[:100]]
            with pytest.raises(NodeDown):
                run_all(commands)
            written = [reply == b"OK" for reply in run_all(commands, is_partial=True)]
        finally:
            full.run("CONFIG SET", "maxmemory", "0")
        assert written == [node_of(own_cluster, name) is not full for name in NAMES[:100]]

    @pytest.mark.long
    def test_a_node_that_left_the_cluster_is_not_believed(self) -> None:
        with (
            make_cluster(replicas=0, node_timeout_seconds=NODE_TIMEOUT_SECONDS) as servers,
            on_cluster(servers),
        ):
            nodes().refresh()  # asks the first node
            first = servers.nodes[0]
            servers.remove_node(first, should_kill=False)
            try:
                nodes().refresh(after_seconds=0)
                assert run_all([("SET", name, "value") for name in NAMES[:100]]) == [b"OK"] * 100
            finally:
                first.kill()

    def test_commands_of_other_nodes_run(self, own_cluster: RedisClusterServers) -> None:
        write()
        dead = node_of(own_cluster, NAMES[0])
        on_dead = [nodes().find(name).address == dead.address for name in NAMES]
        with without(own_cluster, dead):
            commands = [("SET", name, "changed") for name in NAMES]
            with pytest.raises(NodeDown):
                run_all(commands)
            replies = run_all([("GET", name) for name in NAMES], is_partial=True)
            assert [isinstance(reply, Exception) for reply in replies] == on_dead
            assert {reply for reply in replies if isinstance(reply, bytes)} == {b"changed"}
            with pytest.raises(NodeDown):
                run("GET", NAMES[0])
        write()


class TestMovingSlot:
    """Between two of the nodes, step by step."""

    @pytest.fixture
    def move(self, own_cluster: RedisClusterServers) -> Callable[[str], Move]:
        """Begins to move a key's slot to a node that knows no script."""

        def move(key: str) -> Move:
            source = node_of(own_cluster, key)
            target = next(node for node in own_cluster.masters() if node is not source)
            target.run("SCRIPT FLUSH")
            return Move(own_cluster, key, target)

        return move

    def test_keys_that_have_moved_are_asked_for(
        self, own_cluster: RedisClusterServers, move: Callable[[str], Move]
    ) -> None:
        names = [f"{{here}}:{number}" for number in range(50)]
        run_all([("SET", name, name) for name in names])
        asked, moved = count_errors(own_cluster, "ASK"), count_errors(own_cluster, "MOVED")

        step = move(names[0])
        for _ in range(2):
            step.take(*names[:20])
            names = names[20:] + names[:20]
            found = run_all([("GET", name) for name in names])
            assert found == [name.encode() for name in names]
        assert count_errors(own_cluster, "ASK") > asked

        step.end()
        assert run_all([("GET", name) for name in names]) == [name.encode() for name in names]
        assert count_errors(own_cluster, "MOVED") > moved

    def test_a_script_runs_on_a_node_that_does_not_know_it(
        self, move: Callable[[str], Move]
    ) -> None:
        read = Script("return redis.call('GET', KEYS[1])")
        run("SET", "{script}", "value")
        assert read(keys=["{script}"]) == b"value"

        step = move("{script}")
        step.take("{script}")

        assert read(keys=["{script}"]) == b"value"
        step.end()
        assert read(keys=["{script}"]) == b"value"

    def test_a_script_waits_for_the_last_of_its_keys(
        self, own_cluster: RedisClusterServers, move: Callable[[str], Move]
    ) -> None:
        read = Script("return {redis.call('GET', KEYS[1]), redis.call('GET', KEYS[2])}")
        one, two = "{both}:1", "{both}:2"
        run_all([("SET", one, "1"), ("SET", two, "2")])
        waited = count_errors(own_cluster, "TRYAGAIN")

        step = move(one)
        step.take(one)
        found = []
        reader = threading.Thread(target=lambda: found.append(read(keys=[one, two])))
        with on_cluster(own_cluster):
            reader.start()
            wait_until(lambda: count_errors(own_cluster, "TRYAGAIN") > waited)
            step.take(two)
            reader.join()

        assert found == [[b"1", b"2"]]
        step.end()
        assert read(keys=[one, two]) == [b"1", b"2"]

    def test_a_script_whose_keys_do_not_arrive_is_an_outage(
        self, move: Callable[[str], Move]
    ) -> None:
        read = Script("return redis.call('GET', KEYS[1])")
        run_all([("SET", "{late}:1", "1"), ("SET", "{late}:2", "2")])
        step = move("{late}:1")
        step.take("{late}:1")

        with pytest.raises(NodeDown):
            read(keys=["{late}:1", "{late}:2"])

        step.end()
        assert read(keys=["{late}:1", "{late}:2"]) == b"1"
