"""HTTP signatures with RSA and SHA-256. We sign by draft-cavage, and also read RFC 9421.

Reading a signature checks everything that needs no key. The key may arrive much later.
"""

import re
import time
from base64 import b64decode, b64encode
from collections.abc import Callable, Collection, Mapping
from datetime import UTC, datetime, timedelta
from email.utils import formatdate, parsedate_to_datetime
from functools import lru_cache
from hashlib import sha256
from types import SimpleNamespace
from typing import NamedTuple

import http_message_signatures as rfc9421
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from django.conf import settings

from common.fediverse.ids import MEDIA_TYPE
from federation.protocol import uris

MAX_CLOCK_SKEW = timedelta(hours=1)
# Old accounts have keys of 1,024 bits. A weak key endangers only what its owner may do and read.
MIN_KEY_BITS, MAX_KEY_BITS = 1024, 8192
_MAX_HEADER_LENGTH = 5000
_MAX_SIGNED_BYTES = 8192
_PARAMETER = re.compile(r'\s*+(\w++)\s*+=\s*+(?:"([^"]*+)"|([^\s",]++))\s*+(?:,|\Z)')
_SYNCHRONIZATION = re.compile(rb'^"?collection-synchronization"?: ([ -~]*)$', re.MULTILINE)


class BadSignature(ValueError):
    """The signature is missing, malformed or too old, or it covers too little."""


class Request(NamedTuple):
    method: str
    target: str  # the path and the query
    headers: Mapping[str, str]  # the names are in lower case
    body: bytes


class Signature(NamedTuple):
    """A signature that is not verified yet."""

    key_uri: str
    signed_text: bytes
    value: bytes
    signed_at: datetime | None  # None for a request that version 0.5.0 has pooled

    @property
    def fingerprint(self) -> str:
        return sha256(self.key_uri.encode() + self.signed_text + self.value).hexdigest()

    @property
    def synchronization(self) -> str:
        """The header `Collection-Synchronization` if the signature covers it, or ""."""
        match = _SYNCHRONIZATION.search(self.signed_text)
        return match[1].decode() if match else ""

    def is_by(self, pem: str) -> bool:
        key = find_public_key(pem)
        if key is None:
            return False
        try:
            key.verify(self.value, self.signed_text, padding.PKCS1v15(), hashes.SHA256())
        except InvalidSignature:
            return False
        return True


@lru_cache(256)
def find_public_key(pem: str) -> rsa.RSAPublicKey | None:
    """Returns None unless the text is an RSA key of a usual size."""
    try:
        key = serialization.load_pem_public_key(pem.encode())
    except ValueError, UnsupportedAlgorithm:
        return None
    if isinstance(key, rsa.RSAPublicKey) and MIN_KEY_BITS <= key.key_size <= MAX_KEY_BITS:
        return key
    return None


def format_user_agent() -> str:
    return f"Microblog (+{settings.SITE_URL}/)"


def sign(
    key: rsa.RSAPrivateKey, key_uri: str, url: str, body: bytes | None = None
) -> dict[str, str]:
    """Returns the headers of a POST, or of a GET if there is no body. `url` must be normalized."""
    _, _, host, path = url.split("/", 3)
    headers = {"host": host, "date": formatdate(usegmt=True)}
    if body is not None:
        headers |= {"digest": f"SHA-256={_digest(body)}", "content-type": MEDIA_TYPE}
    values = {"(request-target)": f"{'get' if body is None else 'post'} /{path}", **headers}
    value = b64encode(key.sign(_join(values), padding.PKCS1v15(), hashes.SHA256())).decode()
    names = " ".join(values)
    return headers | {
        "signature": f'keyId="{key_uri}",algorithm="rsa-sha256",headers="{names}",'
        f'signature="{value}"',
        "user-agent": format_user_agent(),
    }


def read(request: Request) -> Signature:
    """Returns the request's signature, or raises `BadSignature`.

    The signed host is ours whatever the request says, so a request to another site is useless here.
    """
    headers = {**request.headers, "host": uris.own_host()}
    if "signature" not in headers:
        raise BadSignature("the request is not signed")
    if len(headers["signature"]) + len(headers.get("signature-input", "")) > _MAX_HEADER_LENGTH:
        raise BadSignature("the signature is too long")
    reader = _read_rfc9421 if "signature-input" in headers else _read_cavage
    try:
        signature = reader(request._replace(headers=headers))
    except BadSignature:
        raise
    except KeyError, ValueError, OverflowError:
        raise BadSignature("the signature is malformed, or a signed header is missing") from None
    if not MIN_KEY_BITS <= 8 * len(signature.value) <= MAX_KEY_BITS:
        raise BadSignature("the key must be an RSA key of 1,024 to 8,192 bits")
    if len(signature.signed_text) > _MAX_SIGNED_BYTES:
        raise BadSignature("the signed headers are too long")
    if not uris.is_foreign(uris.host_of(signature.key_uri)):
        raise BadSignature("the key's id must be an HTTPS URL of another server")
    return signature


def _read_cavage(request: Request) -> Signature:
    parameters = _read_parameters(request.headers["signature"].removeprefix("Signature "))
    if parameters.get("algorithm", "hs2019").lower() not in ("rsa-sha256", "hs2019"):
        raise BadSignature("the algorithm must be rsa-sha256 or hs2019")
    available = {
        **request.headers,
        "(request-target)": f"{request.method.lower()} {request.target}",
        **{f"({name})": parameters[name] for name in {"created", "expires"} & parameters.keys()},
    }
    values = {name: available[name] for name in parameters["headers"].lower().split()}
    _require(values, "(request-target)", "host", "(created)" if "(created)" in values else "date")
    if request.method == "POST":
        _require(values, "digest")
        _check_digest(values["digest"], request.body)
    signed_at = _read_time(values)
    value = b64decode(parameters["signature"], validate=True)
    return Signature(parameters["keyid"], _join(values), value, signed_at)


def _read_parameters(header: str) -> dict[str, str]:
    parameters, position = {}, 0
    while position < len(header):
        match = _PARAMETER.match(header, position)
        if match is None or match[1].lower() in parameters:
            raise BadSignature("the header Signature is malformed")
        parameters[match[1].lower()] = match[2] or match[3] or ""
        position = match.end()
    return parameters


def _check_digest(header: str, body: bytes) -> None:
    parts = (part.strip().partition("=") for part in header.split(","))
    if {value for name, _, value in parts if name.lower() == "sha-256"} != {_digest(body)}:
        raise BadSignature("the header Digest must have the body's SHA-256")


def _read_time(values: Mapping[str, str]) -> datetime:
    now, skew = time.time(), MAX_CLOCK_SKEW.total_seconds()
    signed_at = (
        int(values["(created)"])
        if "(created)" in values
        else parsedate_to_datetime(values["date"]).timestamp()
    )
    if abs(now - signed_at) > skew or float(values.get("(expires)", now)) < now - skew:
        raise BadSignature("the signature's time differs from ours by more than an hour")
    return datetime.fromtimestamp(signed_at, UTC)


class _Unchecked(rfc9421.HTTPSignatureAlgorithm):
    """Stands in for RSA, and passes the signed text to a callback that takes the key's place."""

    algorithm_id = "rsa-v1_5-sha256"

    def __init__(self, public_key: Callable[[bytes, bytes], None]) -> None:
        self._collect = public_key

    def verify(self, signature: bytes, message: bytes) -> None:
        self._collect(message, signature)


class _Collector(rfc9421.HTTPSignatureKeyResolver):
    def __init__(self) -> None:
        self.signatures: list[tuple[str, bytes, bytes]] = []

    def resolve_public_key(self, key_id: str) -> Callable[[bytes, bytes], None]:
        return lambda text, value: self.signatures.append((key_id, text, value))


def _read_rfc9421(request: Request) -> Signature:
    collector = _Collector()
    verifier = rfc9421.HTTPMessageVerifier(signature_algorithm=_Unchecked, key_resolver=collector)
    verifier.max_clock_skew = MAX_CLOCK_SKEW
    message = SimpleNamespace(
        method=request.method, url=settings.SITE_URL + request.target, headers=request.headers
    )
    try:
        [result] = verifier.verify(message, max_age=timedelta(0), body=request.body)
    except rfc9421.HTTPMessageSignaturesException as error:
        raise BadSignature(str(error)) from None
    names = {name.strip('"') for name in result.covered_components}
    _require(names, "@method")
    has_whole_query = "?" not in request.target or "@query" in names
    if not ({"@authority", "@path"} <= names and has_whole_query):
        _require(names, "@target-uri")
    signed_at = datetime.fromtimestamp(int(result.parameters["created"]), UTC)
    return Signature(*collector.signatures[0], signed_at)


def _require(names: Collection[str], *required_names: str) -> None:
    if missing_names := set(required_names).difference(names):
        raise BadSignature(f"the signature must cover {min(missing_names)}")


def _join(values: Mapping[str, str]) -> bytes:
    return "\n".join(f"{name}: {value}" for name, value in values.items()).encode("latin-1")


def _digest(body: bytes) -> str:
    return b64encode(sha256(body).digest()).decode()
