"""GRPC_KEEPALIVE_SECONDS: clients find a silent server, and long calls survive the pings."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from threading import Event

import pytest

from deploy.local.conditions import wait_until
from grpc_services.channels import network_channel
from grpc_services.generated import user_service_pb2 as pb
from grpc_services.generated.user_service_pb2_grpc import UserStub
from grpc_services.servers import Server
from tests.support.servers.proxy import Proxy

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.slow]

PING = bytes([0, 0, 8, 6, 0, 0, 0, 0, 0])  # the header of HTTP/2's frame
SLOW = pb.GetUsersReq(user_ids=["1"])


@pytest.fixture
def may_respond():
    return Event()


@pytest.fixture
def port(settings, monkeypatch, may_respond):
    """Of a server that responds to `SLOW` only when it may."""

    def respond(self, request, context):
        if request == SLOW:
            may_respond.wait(60)
        return pb.GetUsersRes()

    settings.GRPC_KEEPALIVE_SECONDS = 2
    monkeypatch.setattr("accounts.servicer.UserServicer.GetUsers", respond)
    server = Server("accounts", address="127.0.0.1:0")
    server.start()
    yield server.port
    may_respond.set()
    server.stop()


def test_no_call_fails_while_one_of_two_servers_is_silent(port):
    with closing(Proxy(port)) as proxy:
        target = f"ipv4:127.0.0.1:{port},127.0.0.1:{proxy.port}"
        with network_channel("accounts", target=target) as channel:
            ask = UserStub(channel).GetUsers
            proxy.start_counting(b"GetUsers")
            wait_until(lambda: ask(pb.GetUsersReq()) and proxy.count)
            proxy.stall()

            responses = [ask(pb.GetUsersReq(), timeout=15) for _ in range(4)]

    assert responses == [pb.GetUsersRes()] * 4


def test_a_long_call_survives_the_pings(port, may_respond):
    """With gRPC's defaults, a server closes the connection at the fourth ping."""
    with (
        closing(Proxy(port)) as proxy,
        network_channel("accounts", target=f"127.0.0.1:{proxy.port}") as channel,
        ThreadPoolExecutor(1) as pool,
    ):
        ask = UserStub(channel).GetUsers
        proxy.start_counting(b"GetUsers")
        slow = pool.submit(ask, SLOW)
        wait_until(lambda: proxy.count)
        proxy.start_counting(PING)
        wait_until(lambda: proxy.count >= 6, 40)
        may_respond.set()

        assert slow.result() == pb.GetUsersRes()
        assert proxy.connections == 1
