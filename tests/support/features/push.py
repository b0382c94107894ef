"""Devices that subscribe to pushes, and a push service on the loopback interface."""

import secrets
from collections.abc import Callable, Iterator
from contextlib import closing
from ipaddress import ip_network
from pathlib import Path
from typing import Any

import http_ece
import orjson
import pytest
from cryptography.hazmat.primitives.asymmetric import ec
from pytest_django import Settings

from common.outgoing.client import Client
from deploy.local.conditions import wait_until
from notifications.push.keys import from_text, to_point, to_text
from notifications.services.push_sender import Sender
from tests.support.fixture_types import Drain
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Received, Site
from tests.support.visitors.third_party import check_numbers

# An endpoint for tests that never send a push.
ENDPOINT = "https://push.invalid/device"


class Device:
    def __init__(self, endpoint: str) -> None:
        self.endpoint = endpoint
        self.key, self.secret = ec.generate_private_key(ec.SECP256R1()), secrets.token_bytes(16)
        self.keys = {
            "p256dh": to_text(to_point(self.key.public_key())),
            "auth": to_text(self.secret),
        }
        self.subscription = {"endpoint": endpoint, "keys": self.keys}

    def decrypt(self, request: Received) -> dict[str, Any]:
        encoding, options = request.headers["Content-Encoding"], {}
        if encoding == "aesgcm":
            options["salt"] = from_text(request.headers["Encryption"].removeprefix("salt="))
            options["dh"] = from_text(
                request.headers["Crypto-Key"].split(";")[0].removeprefix("dh=")
            )
        payload = http_ece.decrypt(
            request.body, private_key=self.key, auth_secret=self.secret, version=encoding, **options
        )
        return check_numbers(orjson.loads(payload))


class PushService:
    def __init__(self, site: Site, make_sender: Callable[[], Sender], drain: Drain):
        self.site, self.make_sender, self.sender, self._drain = (
            site,
            make_sender,
            make_sender(),
            drain,
        )

    def add_device(self) -> Device:
        return Device(f"{self.site.url}/{secrets.token_hex(8)}")

    def path_of(self, device: Device) -> str:
        return device.endpoint.removeprefix(self.site.url)

    def send(self) -> None:
        """Handles all events, and sends the pushes that are due."""
        self._drain()
        wait_until(lambda: self.sender.run() or self.sender.is_idle)

    def read(self, device: Device) -> list[dict[str, Any]]:
        """Returns the payloads that the device has been sent so far."""
        requests = (
            request for request in self.site.received if request.path == self.path_of(device)
        )
        return [device.decrypt(request) for request in requests]

    def titles(self, device: Device) -> list[str]:
        self.send()
        return sorted(payload["title"] for payload in self.read(device))


@pytest.fixture
def push_service(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, settings: Settings, drain: Drain
) -> Iterator[PushService]:
    """A local push service, with a sender that can connect only to that service."""
    authority = Authority(tmp_path)
    monkeypatch.setenv("SSL_CERT_FILE", authority.file)
    settings.OUTGOING_ALLOW = [ip_network("127.0.0.1")]
    with Site(authority) as site, closing(Client(may_connect=site.is_at)) as client:
        yield PushService(site, lambda: Sender(client), drain)
