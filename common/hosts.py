"""Normalizes the names of other servers."""

import re
from ipaddress import IPv4Address

import idna

_HOST = re.compile(r"(?P<name>[^:]{1,253})(?::(?P<port>[1-9][0-9]{0,4}))?")
DOMAIN = re.compile(r"(?:[a-z0-9-]{1,63}\.)+[a-z][a-z0-9-]{1,62}")


def find_domain(text: str) -> str | None:
    """Returns a domain in lower case and punycode, or an IPv4 address. Returns None for others."""
    if len(text) > 253:
        return None
    try:
        name = text.lower() if text.isascii() else idna.encode(text, uts46=True).decode()
        return name if DOMAIN.fullmatch(name) else str(IPv4Address(name))
    except ValueError:
        return None


def find_host(text: str) -> str | None:
    """Returns a host in its only stored form, or None if it is invalid."""
    match = _HOST.fullmatch(text)
    if not match or not (domain := find_domain(match["name"])) or int(match["port"] or 0) > 65535:
        return None
    return domain if match["port"] in (None, "443") else f"{domain}:{match['port']}"
