"""Writes and signs the activities of remote people, who all share one key."""

import json
from functools import cache
from uuid import uuid4

from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from django.conf import settings
from django.utils import timezone

from federation.protocol import signatures
from hydration.shapes import Json

EVERYONE = "https://www.w3.org/ns/activitystreams#Public"


@cache
def get_key() -> rsa.RSAPrivateKey:
    return rsa.generate_private_key(65537, 2048)


def get_pem() -> str:
    key = get_key().public_key()
    return key.public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def build_note(actor_uri: str, text: str) -> Json:
    uri = f"{actor_uri}/statuses/{uuid4().hex[:18]}"
    return {
        "id": uri,
        "type": "Note",
        "url": uri.replace("/users/", "/@"),
        "attributedTo": actor_uri,
        "published": timezone.now().isoformat(),
        "to": [EVERYONE],
        "cc": [f"{actor_uri}/followers"],
        "content": f"<p>{text}</p>",
        "contentMap": {"en": f"<p>{text}</p>"},
    }


def build_activity(actor_uri: str, type: str, object: Json | str) -> Json:
    uri = f"{actor_uri}/{uuid4()}"
    return {"id": uri, "type": type, "actor": actor_uri, "to": [EVERYONE], "object": object}


def sign_request(activity: Json, key: rsa.RSAPrivateKey | None = None) -> bytes:
    """Returns the HTTP request that delivers the activity to the shared inbox."""
    body = json.dumps(activity).encode()
    key_id, url = f"{activity['actor']}#main-key", f"{settings.SITE_URL}/ap/inbox"
    headers = signatures.sign(key or get_key(), key_id, url, body)
    lines = ["POST /ap/inbox HTTP/1.1", f"content-length: {len(body)}"]
    lines += [f"{name}: {value}" for name, value in headers.items()]
    return "\r\n".join([*lines, "", ""]).encode() + body
