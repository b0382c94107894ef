"""The types with which a gateway offers live updates in its own protocol, such as Mastodon's.

A gateway implements these types, and `live.gateway_protocols` keeps the connections. Neither
imports the other: `twitter_project.urls` joins them. The hub, the visibility rules, and the limits
are the same as in our own protocol.
"""

from collections.abc import Callable, Collection, Sequence
from typing import NamedTuple, Protocol

from django.http import HttpRequest, HttpResponseBase

from common.http.authentication import Session


class Delivery(NamedTuple):
    """One of our events for one client."""

    client: Client
    name: str  # one of the event names in `common.live.log`
    data: bytes  # JSON
    topics: tuple[str, ...]  # the client's topics that match the event


class Client(Protocol):
    """One connection. Its methods run in threads, so they may call services."""

    session: Session
    is_websocket: bool  # False for server-sent events
    subprotocol: str | None  # confirmed in the WebSocket handshake

    def handle_message(self, message: bytes) -> Sequence[str]:
        """Handles a message from the client. Returns the frames that respond to it."""

    def find_topics(self) -> Collection[str]:
        """Returns the client's topics.

        They may change, so this is called after each message from the client, and every minute.
        """

    @staticmethod
    def translate(deliveries: Sequence[Delivery]) -> list[Sequence[str]]:
        """Returns each delivery's frames, which may be none. One call covers all clients.

        If it raises `Unavailable`, it is called again.
        """


# Opens the connection of a signed-in client. Raises `common.errors`.
type Connect = Callable[[HttpRequest, Client], HttpResponseBase]
