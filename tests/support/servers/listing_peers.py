"""The outboxes and the collections of replies of a peer, in the form that its profile has."""

from typing import TYPE_CHECKING, Any

from tests.support.servers.loopback_sites import Exchange
from tests.support.servers.peers import Person, serve_json

if TYPE_CHECKING:
    from tests.support.servers.acting_peers import Json, Server


class Listing:
    def __init__(self, server: Server) -> None:
        self._server, self._profile = server, server.profile

    def add_outbox(self, person: Person) -> None:
        def list_items() -> list[Json]:
            posts = [p for p in self._server.posts.values() if p["attributedTo"] == person.uri]
            objects = [post["id"] if self._profile.lists_only_ids else post for post in posts]
            return [person.activity("Create", object) for object in reversed(objects)]

        page_url = self._serve(f"{person.path}/outbox?page=true", list_items)
        self._server.peer.routes[f"{person.path}/outbox"] = serve_json({"first": page_url})
        person.document["outbox"] = f"{person.uri}/outbox"

    def add_replies(self, post: Json) -> None:
        """Embeds an empty first page, which leads to the real one."""

        def list_items() -> list[str]:
            posts = self._server.posts.values()
            return [reply["id"] for reply in posts if reply.get("inReplyTo") == post["id"]]

        if self._profile.lists_replies:
            path = f"{post['id'].removeprefix(self._server.peer.url)}/replies?page=true"
            post["replies"] = {"first": {"items": [], "next": self._serve(path, list_items)}}

    def _serve(self, path: str, list_items: Any) -> str:
        def route(exchange: Exchange) -> None:
            serve_json({"type": "OrderedCollectionPage", "orderedItems": list_items()})(exchange)

        self._server.peer.routes[path] = route
        return self._server.peer.url + path
