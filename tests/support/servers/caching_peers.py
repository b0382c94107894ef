"""The cache from which a peer serves its actors and posts, even after they have changed."""

from copy import deepcopy
from datetime import timedelta
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from tests.support.servers.loopback_sites import Exchange
from tests.support.servers.peers import serve_json

if TYPE_CHECKING:
    from tests.support.servers.acting_peers import Json, Server


class Cache:
    def __init__(self, server: Server) -> None:
        self._server = server
        self._copies: dict[str, tuple[timedelta, Json]] = {}  # each with the time of its expiry

    def serve(self, document: Json) -> None:
        """Serves the document at its id. A deletion replaces the route, and so shows at once."""

        def route(exchange: Exchange) -> None:
            serve_json(self.read(document))(exchange)

        self._server.peer.routes[urlsplit(document["id"]).path] = route

    def read(self, document: Json) -> Json:
        """Returns what a request gets now. A test calls it for the request of a third server."""
        now, uri = self._server.network.elapsed, document["id"]
        if uri not in self._copies or self._copies[uri][0] <= now:
            self._copies[uri] = (now + self._server.profile.cache_duration, deepcopy(document))
        return self._copies[uri][1]
