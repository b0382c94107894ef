"""Runs the gRPC tests with the services in this process, and again over the network."""

from collections.abc import Iterator
from typing import Any

import pytest

from grpc_services import channels
from grpc_services.servers import Server
from tests.support.channels import network, reset_channels


@pytest.fixture(params=["in_process", "network"])
def transport(
    request: pytest.FixtureRequest, settings: Any, transactional_db: None
) -> Iterator[str]:
    """Runs each test over both transports, to the services in the module's `SERVICES`.

    Rows are committed, because the server's threads have database connections of their own.
    """
    services: tuple[str, ...] = request.module.SERVICES
    if request.param == "in_process":
        settings.GRPC_CHANNELS = dict.fromkeys(services)
        reset_channels()
        yield request.param
    else:
        server = Server(*services, address="127.0.0.1:0")
        server.start()
        settings.GRPC_CHANNELS = dict.fromkeys(services, network(server.port))
        reset_channels()
        yield request.param
        for service in services:
            channels.channel(service).close()
        server.stop()
    reset_channels()
