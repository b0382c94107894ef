"""The header `Collection-Synchronization` of a peer (FEP-8fcf), and the list behind it."""

from collections.abc import Iterable
from hashlib import sha256
from typing import TYPE_CHECKING

from tests.support.servers.loopback_sites import Exchange
from tests.support.servers.peers import Person, serve_json

if TYPE_CHECKING:
    from tests.support.servers.acting_peers import Json, Server


def list_path_of(person: Person) -> str:
    return f"{person.path}/followers_synchronization"


def header_of(person: Person, follower_uris: Iterable[str], **changes: str) -> dict[str, str]:
    digest = bytes(32)
    for uri in follower_uris:
        digest = bytes(a ^ b for a, b in zip(digest, sha256(uri.encode()).digest(), strict=True))
    url = person.peer.url + list_path_of(person)
    values = {"collectionId": person.followers, "digest": digest.hex(), "url": url} | changes
    return {"collection-synchronization": ", ".join(f'{k}="{v}"' for k, v in values.items())}


def add_header(server: Server, person: Person, activity: Json) -> dict[str, str]:
    """Returns the header for a post for followers, and serves the list that it names."""
    post = activity["object"] if activity["type"] == "Create" else None
    is_for_followers = isinstance(post, dict) and post.get("to") == person.followers
    if not (server.profile.synchronizes_followers and is_for_followers):
        return {}

    def list_followers() -> list[str]:
        return sorted(follower for follower, followed in server.accepted if followed == person.uri)

    def route(exchange: Exchange) -> None:
        serve_json({"type": "OrderedCollection", "orderedItems": list_followers()})(exchange)

    server.peer.routes[list_path_of(person)] = route
    return header_of(person, list_followers())
