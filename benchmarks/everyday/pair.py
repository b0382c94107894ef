"""A site with two members, whose replies cause pushes to a loopback server."""

import secrets
from collections.abc import Iterator
from contextlib import contextmanager

import httpx
from cryptography.hazmat.primitives.asymmetric import ec

from benchmarks import push_server
from benchmarks.arrivals import time_arrival
from benchmarks.everyday.community import make_tweet_text, post_json, register, register_app
from benchmarks.everyday.installation import Installation, install
from benchmarks.push_server import PushServer
from notifications.push.keys import to_point, to_text


class Pair:
    """An author and a follower. Only the author has a device, so each reply causes one push."""

    def __init__(
        self, installation: Installation, client: httpx.Client, server: PushServer
    ) -> None:
        self.installation, self._client, self._server = installation, client, server
        app = register_app(client)
        self._author, self._follower = register(client, 0, app), register(client, 1, app)
        post_json(client, f"/api/v1/accounts/{self._author.id}/follow", self._follower.app)
        self._tweet_id = self._post()
        installation.wait_for_workers()
        self._subscribe()

    def time_push(self) -> float:
        """Replies to the author, and returns the milliseconds until the push arrives."""
        return time_arrival(self._server, self._reply)

    def _post(self) -> str:
        text = make_tweet_text(1)
        return str(post_json(self._client, "/api/v1/statuses", self._author.app, status=text)["id"])

    def _reply(self) -> None:
        fields = {"status": make_tweet_text(2), "in_reply_to_id": self._tweet_id}
        post_json(self._client, "/api/v1/statuses", self._follower.app, **fields)

    def _subscribe(self) -> None:
        keys = {
            "p256dh": to_text(to_point(ec.generate_private_key(ec.SECP256R1()).public_key())),
            "auth": to_text(secrets.token_bytes(16)),
        }
        post_json(
            self._client,
            "/api/v1/push/subscription",
            self._author.app,
            subscription={"endpoint": f"{self._server.urls[0]}/device", "keys": keys},
            data={"alerts": {"mention": True}},
        )


@contextmanager
def start_pair(database_url: str, redis_url: str, **variables: str) -> Iterator[Pair]:
    """Starts the site as `install` does, and fills it."""
    with (
        push_server.serving() as server,
        install(database_url, redis_url, {**server.environment, **variables}) as installation,
        httpx.Client(base_url=installation.url, timeout=60, trust_env=False) as client,
    ):
        yield Pair(installation, client, server)
