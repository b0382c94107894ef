"""Small ActivityPub servers on loopback. They sign and verify without the site's code."""

import json
import re
from base64 import b64decode, b64encode
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from email.utils import formatdate
from functools import cache
from hashlib import sha256
from typing import Any
from uuid import uuid4

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Exchange, Received, Route, Site, respond

ACTIVITY_JSON = "application/activity+json"
EVERYONE = "https://www.w3.org/ns/activitystreams#Public"


@cache
def rsa_key(name: str = "usual", bits: int = 2048) -> rsa.RSAPrivateKey:
    """Returns the key with this name. Most people share one, because making a key is slow."""
    return rsa.generate_private_key(65537, bits)


def pem_of(key: rsa.RSAPrivateKey) -> str:
    form = serialization.PublicFormat.SubjectPublicKeyInfo
    return key.public_key().public_bytes(serialization.Encoding.PEM, form).decode()


def digest_of(body: bytes) -> str:
    return b64encode(sha256(body).digest()).decode()


def serve_json(document: Any, media_type: str = ACTIVITY_JSON) -> Route:
    """Returns a route that serves the document as it is at the time of the request."""
    return lambda exchange: respond(
        200, json.dumps(document).encode(), {"Content-Type": media_type}
    )(exchange)


def edit_of(note: dict[str, Any], **changes: Any) -> dict[str, Any]:
    """Returns the post's next version."""
    updated = datetime.fromisoformat(note.get("updated", note["published"])) + timedelta(seconds=1)
    return note | {"updated": updated.isoformat(), **changes}


def verify(request: Received, pem: str) -> None:
    """Raises unless the key has signed the request by draft-cavage."""
    parameters = dict(re.findall(r'(\w+)="([^"]*)"', request.headers["Signature"]))
    target = f"{'post' if request.body else 'get'} {request.path}"
    names = parameters["headers"].split()
    assert {"(request-target)", "host", "date"} <= set(names)
    if request.body:
        assert "digest" in names
        assert request.headers["Digest"] == f"SHA-256={digest_of(request.body)}"
    text = "\n".join(f"{name}: {request.headers.get(name, target)}" for name in names)
    serialization.load_pem_public_key(pem.encode()).verify(
        b64decode(parameters["signature"]), text.encode(), padding.PKCS1v15(), hashes.SHA256()
    )


class Peer(Site):
    """Serves its people, and records what its inboxes accept."""

    def __init__(self, authority: Authority, ip: str = "127.0.0.21") -> None:
        super().__init__(authority, ip)
        self.domain, self.host = ip, self.url.removeprefix("https://")
        self.activities: list[dict[str, Any]] = []
        self.otherwise = respond(404)
        self.routes["/inbox"] = self.accept

    def accept(self, exchange: Exchange) -> None:
        self.activities.append(json.loads(exchange.body))
        respond(202)(exchange)

    def take(self) -> list[dict[str, Any]]:
        """Returns the activities that have arrived since the last call."""
        activities, self.activities = self.activities, []
        return activities

    def take_types(self) -> list[str]:
        return [activity["type"] for activity in self.take()]

    def add_webfinger(self, name: str, actor_uri: str, subject: str = "") -> None:
        handle = f"{name}@{self.host}"
        link = {"rel": "self", "type": ACTIVITY_JSON, "href": actor_uri}
        document = {"subject": f"acct:{subject or handle}", "links": [link]}
        path = f"/.well-known/webfinger?resource=acct:{handle}"
        self.routes[path] = serve_json(document, "application/jrd+json")


class Person:
    """An actor of a peer. A test may change its `document` and its `key`."""

    def __init__(self, peer: Peer, username: str, **properties: Any) -> None:
        self.peer, self.handle, self.path = peer, f"{username}@{peer.host}", f"/users/{uuid4().hex}"
        self.uri = peer.url + self.path
        self.followers = f"{self.uri}/followers"
        self.key, self.key_uri = rsa_key(), f"{self.uri}#main-key"
        self.document = {
            "id": self.uri,
            "type": "Person",
            "preferredUsername": username,
            "url": f"{peer.url}/@{username}",
            "inbox": f"{self.uri}/inbox",
            "followers": self.followers,
            "endpoints": {"sharedInbox": f"{peer.url}/inbox"},
            "publicKey": {"id": self.key_uri, "owner": self.uri, "publicKeyPem": pem_of(self.key)},
            **properties,
        }
        peer.routes |= {self.path: serve_json(self.document), f"{self.path}/inbox": peer.accept}
        peer.add_webfinger(username, self.uri)

    def activity(self, type: str, object: Any, **properties: Any) -> dict[str, Any]:
        uri = f"{self.peer.url}/{uuid4()}"
        return {
            "id": uri,
            "type": type,
            "actor": self.uri,
            "object": object,
            "to": EVERYONE,
            **properties,
        }

    def note(
        self, content: str = "hello", *, mentions: Iterable[str] = (), **properties: Any
    ) -> dict[str, Any]:
        """Returns a post that mentions these actors' ids. The peer serves it unless it is
        restricted.
        """
        path = f"/notes/{uuid4().hex}"
        note = {
            "id": self.peer.url + path,
            "type": "Note",
            "attributedTo": self.uri,
            "content": content,
            "published": datetime.now(UTC).isoformat(),
            "to": EVERYONE,
            "cc": [*mentions],
            "tag": [{"type": "Mention", "href": uri} for uri in mentions],
            **properties,
        }
        if EVERYONE in (note["to"], note["cc"]):
            self.peer.routes[path] = serve_json(note)
        return note

    def sign_text(self, text: str) -> str:
        return b64encode(self.key.sign(text.encode(), padding.PKCS1v15(), hashes.SHA256())).decode()

    def sign(
        self, url: str, body: bytes = b"", changes: dict[str, str | None] | None = None
    ) -> dict[str, str]:
        """Returns the headers of draft-cavage. In `changes`, None leaves a value unsigned."""
        _, _, host, path = url.split("/", 3)
        values = {
            "(request-target)": f"{'post' if body else 'get'} /{path}",
            "host": host,
            "date": formatdate(usegmt=True),
            "digest": f"SHA-256={digest_of(body)}" if body else None,
        }
        signed = {name: value for name, value in (values | (changes or {})).items() if value}
        signature = self.sign_text("\n".join(f"{name}: {value}" for name, value in signed.items()))
        headers = {
            name: value for name, value in (values | signed).items() if value and name[0] != "("
        }
        return headers | {
            "signature": f'keyId="{self.key_uri}",algorithm="rsa-sha256",'
            f'headers="{" ".join(signed)}",signature="{signature}"'
        }
