"""A site with two members, whose writes cause pushes and deliveries to a loopback server."""

import secrets
from collections.abc import Iterator
from contextlib import contextmanager

import httpx
from cryptography.hazmat.primitives.asymmetric import ec

from benchmarks import federating, push_server
from benchmarks.arrivals import time_arrival
from benchmarks.everyday.community import make_tweet_text, post_json, register, register_app
from benchmarks.everyday.installation import Installation, install
from benchmarks.push_server import PushServer
from notifications.push.keys import to_point, to_text

_ADD_FOLLOWER_CODE = """
from accounts.models import User
from benchmarks.federating import write_followers
write_followers(User(id={user_id}), [{inbox!r}])
"""


class Pair:
    """An author and a follower. The author has a device, and a remote follower if `federates`.

    The follower has neither, so each write causes only one request to the server.
    """

    def __init__(
        self, installation: Installation, client: httpx.Client, server: PushServer, federates: bool
    ) -> None:
        self.installation, self._client, self._server = installation, client, server
        app = register_app(client)
        self._author, self._follower = register(client, 0, app), register(client, 1, app)
        post_json(client, f"/api/v1/accounts/{self._author.id}/follow", self._follower.app)
        self._tweet_id = self._post()
        installation.wait_for_workers()
        self._subscribe()
        if federates:
            inbox = f"{server.urls[0]}/inbox"
            code = _ADD_FOLLOWER_CODE.format(user_id=self._author.id, inbox=inbox)
            installation.run_command("shell", "--no-imports", "-c", code)

    def time_push(self) -> float:
        """Replies to the author, and returns the milliseconds until the push arrives."""
        return time_arrival(self._server, self._reply)

    def time_delivery(self) -> float:
        """Posts as the author, and returns the milliseconds until the delivery arrives."""
        return time_arrival(self._server, self._post)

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
def start_pair(
    database_url: str, redis_url: str, *, federates: bool, **variables: str
) -> Iterator[Pair]:
    """Starts the site as `install` does, and fills it."""
    if federates:
        variables |= federating.ENVIRONMENT
    with (
        push_server.serving() as server,
        install(database_url, redis_url, **server.environment, **variables) as installation,
        httpx.Client(base_url=installation.url, timeout=60, trust_env=False) as client,
    ):
        yield Pair(installation, client, server, federates)
