"""Requests to URLs that users choose: see `common.outgoing.client`."""

from ipaddress import IPv4Network, IPv6Network, ip_network

from django.core.exceptions import ImproperlyConfigured

from .environment import env


def _read_networks(name: str) -> list[IPv4Network | IPv6Network]:
    texts: list[str] = env.list(name, [])
    try:
        return [ip_network(text.strip()) for text in texts]
    except ValueError as error:
        remedy = "name networks such as 192.168.1.0/24, separated by commas"
        raise ImproperlyConfigured(f"{name}: {error}: {remedy}") from None


OUTGOING_ALLOW = _read_networks("OUTGOING_ALLOW")
OUTGOING_DENY = _read_networks("OUTGOING_DENY")
PUSH: bool = env.bool("PUSH", True)
LINK_PREVIEWS: bool = env.bool("LINK_PREVIEWS", False)
