"""A free port stays free during the seconds that a server needs before it listens."""

import socket
from concurrent.futures import ThreadPoolExecutor

from deploy.local import ports
from tests.support.commands import run
from twitter_project.management.commands import runserver

COUNT = 250  # more than two blocks
FIND_PORTS = f"from deploy.local import ports; print(*(ports.find_free() for _ in range({COUNT})))"


def test_no_two_threads_or_processes_get_the_same_port() -> None:
    with ThreadPoolExecutor(8) as pool:
        own = list(pool.map(lambda _: ports.find_free(), range(COUNT)))
    others = [int(port) for port in run("-c", FIND_PORTS).stdout.split()]

    assert len({*own, *others}) == 2 * COUNT


def test_a_server_that_asks_for_any_port_gets_none_of_them() -> None:
    found = {ports.find_free() for _ in range(50)}

    for _ in range(2000):
        with socket.create_server((ports.LOOPBACK, 0)) as server:
            assert server.getsockname()[1] not in found


def test_a_port_on_which_another_program_listens_is_skipped() -> None:
    port = ports.find_free() + 1
    while ports.is_taken(port) or port % ports.BLOCK_SIZE == 0:
        port = ports.find_free() + 1

    with socket.create_server((ports.LOOPBACK, port)):
        assert ports.find_free() != port


def test_runserver_holds_the_port_that_it_announces() -> None:
    server = runserver.Server((ports.LOOPBACK, 0))

    with server.socket:
        assert ports.is_taken(server.server_port)
