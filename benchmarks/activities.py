"""Writes and signs the activities of remote people, who all share one key."""

import json
import random
import string
from functools import cache
from uuid import uuid4

from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from django.conf import settings
from django.utils import timezone

from common.limits.media import MAX_ALT_LENGTH
from federation.protocol import signatures, uris
from grpc_services.clients.remote_tweets import MAX_FILES, MAX_URL_LENGTH
from grpc_services.domain.constants import MAX_RECIPIENTS
from grpc_services.domain.full_texts import MAX_WARNING_LENGTH
from hydration.shapes import Json

EVERYONE = "https://www.w3.org/ns/activitystreams#Public"
_FOUR_BYTE_LETTERS = range(0x20000, 0x2A6D0)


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


def build_largest_note(actor_uri: str) -> Json:
    """Returns a direct message that fills all that the inbox stores, with text that is random.

    Random text keeps PostgreSQL from compressing the row.
    """

    def url(length: int = MAX_URL_LENGTH) -> str:
        return (f"{actor_uri}/" + "".join(random.choices(string.ascii_letters, k=length)))[:length]

    def text(length: int) -> str:
        return "".join(map(chr, random.choices(_FOUR_BYTE_LETTERS, k=length)))

    return build_note(actor_uri, "") | {
        "id": url(),
        "url": url(),
        "inReplyTo": url(uris.MAX_URL_BYTES),
        "content": text(40_000),
        "contentMap": None,
        "summary": text(MAX_WARNING_LENGTH),
        "to": [url() for _ in range(100)],
        "cc": [url() for _ in range(100)],
        "tag": [
            {"type": "Mention", "href": url(), "name": "n" * 64} for _ in range(MAX_RECIPIENTS)
        ],
        "attachment": [
            {"type": "Image", "url": url(uris.MAX_URL_BYTES), "name": text(MAX_ALT_LENGTH)}
            for _ in range(MAX_FILES)
        ],
    }


def build_activity(actor_uri: str, type: str, object: Json | str) -> Json:
    uri = f"{actor_uri}/{uuid4()}"
    return {"id": uri, "type": type, "actor": actor_uri, "to": [EVERYONE], "object": object}


def sign_request(activity: Json, key: rsa.RSAPrivateKey | None = None) -> bytes:
    """Returns the HTTP request that delivers the activity to the shared inbox."""
    body = json.dumps(activity).encode()
    return sign_head(body, activity["actor"], key or get_key()) + body


def sign_head(body: bytes, actor_uri: str, key: rsa.RSAPrivateKey) -> bytes:
    """Returns the part of that request before its body."""
    headers = signatures.sign(key, f"{actor_uri}#main-key", f"{settings.SITE_URL}/ap/inbox", body)
    lines = ["POST /ap/inbox HTTP/1.1", f"content-length: {len(body)}"]
    lines += [f"{name}: {value}" for name, value in headers.items()]
    return "\r\n".join([*lines, "", ""]).encode()
