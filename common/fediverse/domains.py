"""Normalizes the domains of other servers."""

import re
from ipaddress import IPv4Address

DOMAIN_PATTERN = re.compile(r"(?:[a-z0-9-]{1,63}\.)+[a-z][a-z0-9-]{1,62}")
# Users can block domains of up to this many labels. That bounds the rows of each remote person.
MAX_LABELS = 10
_HOST = re.compile(r"(?P<name>[^:]{1,253})(?::(?P<port>[1-9][0-9]{0,4}))?")


def find_domain(text: str) -> str | None:
    """Returns a domain in lower case and punycode, or an IPv4 address. Returns None for others."""
    import idna  # imported lazily, because only a site that federates needs its tables

    if len(text) > 253:
        return None
    try:
        name = text.lower() if text.isascii() else idna.encode(text, uts46=True).decode()
        return name if DOMAIN_PATTERN.fullmatch(name) else str(IPv4Address(name))
    except ValueError:
        return None


def extract_domain(text: str) -> str | None:
    """Returns the domain in a host, URL or handle. A leading `*.` is ignored."""
    authority = re.split("[/?#]", text.strip().split("://", 1)[-1])[0]
    name = authority.rpartition("@")[2].partition(":")[0]
    return find_domain(name.removeprefix("*.").strip("."))


def list_blockable_domains(text: str) -> list[str]:
    """Returns the domain in a URL or handle, and its parent domains, the longest first."""
    labels = (extract_domain(text) or "").split(".")[-MAX_LABELS:]
    domains = (".".join(labels[start:]) for start in range(len(labels)))
    return [domain for domain in domains if find_domain(domain)]


def find_host(text: str) -> str | None:
    """Returns a host in its only stored form, or None if it is invalid."""
    match = _HOST.fullmatch(text)
    if not match or not (domain := find_domain(match["name"])) or int(match["port"] or 0) > 65535:
        return None
    return domain if match["port"] in (None, "443") else f"{domain}:{match['port']}"
