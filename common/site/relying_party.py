"""The site as passkeys know it, which WebAuthn calls the relying party."""

from contextlib import suppress
from ipaddress import ip_address
from typing import NamedTuple
from urllib.parse import urlsplit

import idna
from django.conf import settings

_DEFAULT_PORTS = {"http": 80, "https": 443}


class RelyingParty(NamedTuple):
    host: str
    origin: str  # as browsers write it


def find_relying_party() -> RelyingParty | None:
    """Returns None if `SITE_URL` is unset, or is a URL at which browsers refuse passkeys."""
    url = urlsplit(settings.SITE_URL)
    host = url.hostname or ""
    with suppress(ValueError):
        ip_address(host)
        return None
    if url.scheme != "https" and host.rpartition(".")[2] != "localhost":
        return None
    if not host.isascii():
        host = idna.encode(host, uts46=True).decode()
    port = "" if url.port in (None, _DEFAULT_PORTS[url.scheme]) else f":{url.port}"
    return RelyingParty(host, f"{url.scheme}://{host}{port}")
