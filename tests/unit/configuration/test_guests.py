"""Services that run in the processes of another one need no variable of their own."""

from typing import Any

from accounts.auth import tokens
from accounts.models import User
from archives import operations as archives
from grpc_services.people import acting
from grpc_services.servers import Server
from tests.support.channels import network, reset_channels
from tests.support.settings import read_settings


def test_a_guest_follows_its_hosts_variables() -> None:
    found = read_settings(
        {
            "SERVICES": "notifications",
            "NOTIFICATIONS_DATABASE_URL": "postgres://u:p@127.0.0.1/own",
            "MEDIA_GRPC": "127.0.0.1:1",
        }
    )
    assert found["SERVICES"] == ["notifications", "moderation", "federation"]
    assert found["SERVICE_DATABASES"]["federation"] == "notifications"
    assert found["SERVICE_DATABASES"]["moderation"] == "notifications"
    assert found["GRPC_CHANNELS"]["archives"] == "127.0.0.1:1"


def test_the_hosts_server_answers_for_its_guest(
    transactional_db: None, alice: User, settings: Any
) -> None:
    settings.GRPC_TOKEN_KEYS = ["k" * 32]
    server = Server("media", address="127.0.0.1:0")
    server.start()
    settings.GRPC_CHANNELS = settings.GRPC_CHANNELS | {"archives": network(server.port)}
    reset_channels()
    try:
        with acting(token=tokens.issue(alice).token, address="127.0.0.1"):
            assert archives.list_jobs()["jobs"] == []
    finally:
        server.stop()
        reset_channels()
