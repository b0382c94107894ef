"""Deliveries per second, from a tweet's event to inboxes on the loopback interface."""

import asyncio
from base64 import b64encode
from collections.abc import Callable, Sequence
from email.utils import formatdate
from hashlib import sha256

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding
from yarl import URL

from benchmarks import federating, push_server, sending
from benchmarks.datasets import write_tweets
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.push_server import PushServer
from benchmarks.samples import wait_until
from benchmarks.testbed import Testbed
from common.fediverse.ids import MEDIA_TYPE
from federation.models import Delivery
from federation.protocol import activities, uris
from federation.selectors import entries
from federation.services import keys
from federation.services.delivery import publishing
from federation.services.delivery.sender import Sender

HOST_COUNT, INBOXES_PER_HOST = 100, 10


def prepare(testbed: Testbed) -> Comparison:
    federating.turn_on(testbed)
    server = testbed.enter(push_server.serving(HOST_COUNT))
    inboxes_by_host = [
        [f"{url}/users/{number}/inbox" for number in range(INBOXES_PER_HOST)] for url in server.urls
    ]
    author = federating.write_author("federating")
    federating.write_followers(author, [inbox for inboxes in inboxes_by_host for inbox in inboxes])
    sender = Sender(sending.open_client(testbed, server))

    def send() -> None:
        [tweet] = write_tweets([author.id])
        publishing.publish_entries({tweet.id: publishing.NewEntry(author.id, ())})
        wait_until(is_sent, problem="the tweet was not delivered")

    def is_sent() -> bool:
        while sender.step():
            pass
        return not Delivery.objects.exists()

    send_bare = _prepare_baseline(testbed, server, author.id, inboxes_by_host)
    return sending.compare(testbed, server, send, send_bare, count=HOST_COUNT * INBOXES_PER_HOST)


def _prepare_baseline(
    testbed: Testbed, server: PushServer, author_id: int, inboxes_by_host: Sequence[Sequence[str]]
) -> Callable[[], None]:
    """Returns a function that signs and sends a finished body, on one connection for each host."""
    [tweet] = write_tweets([author_id])
    body = activities.dump(activities.serialize_entry(entries.get_entries([tweet.id])[tweet.id]))
    headers = {
        "date": formatdate(usegmt=True),
        "digest": f"SHA-256={b64encode(sha256(body).digest()).decode()}",
        "content-type": MEDIA_TYPE,
    }
    lines = "\n".join(f"{name}: {value}" for name, value in headers.items())
    key, names = keys.get_key(author_id), f"(request-target) host {' '.join(headers)}"
    parameters = f'keyId="{uris.of_key(author_id)}",algorithm="rsa-sha256",headers="{names}"'
    urls_by_host = [list(map(URL, inboxes)) for inboxes in inboxes_by_host]
    loop, session = sending.open_session(testbed, server)

    async def send_each(urls: Sequence[URL]) -> None:
        for url in urls:
            text = f"(request-target): post {url.path}\nhost: {url.authority}\n{lines}"
            value = b64encode(key.sign(text.encode(), padding.PKCS1v15(), hashes.SHA256())).decode()
            signature = f'{parameters},signature="{value}"'
            async with session.post(url, data=body, headers=headers | {"signature": signature}):
                pass

    async def send_all() -> None:
        await asyncio.gather(*map(send_each, urls_by_host))

    return lambda: loop.run_until_complete(send_all())


ROW = Row(
    name="federate",
    quantity="one tweet that is queued and delivered to 1,000 inboxes on 100 loopback hosts",
    baseline="bare signing and aiohttp",
    unit="deliveries/s",
    criterion=Criterion.MIN_RATIO,
    goal=0.80,
    prepare=prepare,
)
