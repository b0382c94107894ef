"""Pushes per second, from the queue to a push service on the loopback interface."""

import asyncio
import secrets
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

import aiohttp
import http_ece
from cryptography.hazmat.primitives.asymmetric import ec
from yarl import URL

from benchmarks import push_server, sending
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.push_server import PushServer
from benchmarks.samples import wait_until
from benchmarks.subscribers import Subscribers
from benchmarks.testbed import Testbed
from common.database.transactions import atomic, execute
from notifications.models import Push, Subscription
from notifications.push.encryption import PushEncryptor
from notifications.push.keys import from_text, to_point, to_text
from notifications.services.push_keys import get_private_key
from notifications.services.push_queue import find_devices, queue_pushes
from notifications.services.push_sender import Sender

DEVICE_COUNT = 2000
_BASELINE_CONCURRENCY = 100
_PAYLOAD = b"x" * 290  # the mean size of our payloads


class _Target(NamedTuple):
    """The data that the baseline prepares in advance, including the signed token in the headers."""

    url: URL
    key: bytes
    secret: bytes
    headers: dict[str, str]


def prepare(testbed: Testbed) -> Comparison:
    server = testbed.enter(push_server.serving())
    subscribers = Subscribers.make("pushed", [f"{server.urls[0]}/{n}" for n in range(DEVICE_COUNT)])
    testbed.defer(subscribers.unsubscribe)
    execute("notifications", "ANALYZE", [])  # otherwise autovacuum would run during the measurement
    sender = Sender(sending.open_client(testbed, server))

    def send() -> None:
        notification_ids = subscribers.notification_ids
        devices = find_devices(notification_ids)
        with atomic("notifications"):
            queue_pushes(notification_ids, {}, devices)
        wait_until(is_sent, problem="the pushes were not sent")

    def is_sent() -> bool:
        sender.run()
        return not Push.objects.exists()

    send_bare = _prepare_baseline(testbed, server, subscribers.subscriptions)
    return sending.compare(testbed, server, send, send_bare, count=DEVICE_COUNT)


def _prepare_baseline(
    testbed: Testbed, server: PushServer, subscriptions: Sequence[Subscription]
) -> Callable[[], None]:
    """Returns a function that encrypts and sends all pushes in one thread, with keep-alive."""
    encryptor = PushEncryptor(get_private_key())
    targets = [
        _Target(
            URL(subscription.endpoint),
            from_text(subscription.p256dh),
            from_text(subscription.auth),
            encryptor.encrypt(_PAYLOAD, subscription, tag=str(subscription.id))[1],
        )
        for subscription in subscriptions
    ]

    async def send_all() -> None:
        remaining_targets = iter(targets)
        await asyncio.gather(
            *(_send_each(session, remaining_targets) for _ in range(_BASELINE_CONCURRENCY))
        )

    loop, session = sending.open_session(testbed, server)
    return lambda: loop.run_until_complete(send_all())


async def _send_each(session: aiohttp.ClientSession, targets: Iterator[_Target]) -> None:
    for url, device_key, secret, headers in targets:
        key, salt = ec.generate_private_key(ec.SECP256R1()), secrets.token_bytes(16)
        encoding = headers["Content-Encoding"]
        body = http_ece.encrypt(
            _PAYLOAD,
            salt=salt,
            private_key=key,
            dh=device_key,
            auth_secret=secret,
            version=encoding,
        )
        if encoding == "aesgcm":
            site_key = headers["Crypto-Key"].partition(";")[2]
            headers["Encryption"] = f"salt={to_text(salt)}"
            headers["Crypto-Key"] = f"dh={to_text(to_point(key.public_key()))};{site_key}"
        async with session.post(url, data=body, headers=headers):
            pass


ROW = Row(
    name="push",
    quantity="notifications of replies that are queued and pushed to a loopback server",
    baseline="bare encryption and aiohttp",
    unit="pushes/s",
    criterion=Criterion.MIN_RATIO,
    goal=0.80,
    prepare=prepare,
)
