"""Checks addresses of servers when a process starts.

Otherwise a malformed address would fail only when it is first used. Errors name the variable and
never show a URL, which may hold a password.
"""

import re
from collections.abc import Collection
from urllib.parse import SplitResult, urlsplit

from django.core.exceptions import ImproperlyConfigured

SMTP_PORTS = {"smtp": 25, "smtp+tls": 587, "smtps": 465}  # the default of each scheme
_PORTS = range(1, 65_536)
_ENCODING_HINT = "percent-encode user and password"
_TARGET_PATTERN = re.compile(r"((dns|ipv4|ipv6):(//[^/,]*/)?)?(?P<addresses>.+)")
_ORIGIN_PATTERN = re.compile(
    r"(?P<scheme>[a-z][a-z0-9+.-]*)://(\[[0-9a-f:.]+\]|[a-z0-9._-]+)(:\d+)?"
)
_ADDRESS_PATTERN = re.compile(r"(\[[0-9A-Fa-f:.]+\]|[^\s:/\[\]@,]+):(?P<port>\d+)")


def check_url(name: str, url: str, schemes: Collection[str]) -> SplitResult:
    """Raises unless the URL has one of the schemes, a host and, if any, a valid port."""
    try:
        parts = urlsplit(url)
        port = parts.port  # raises for a port that is not a number
    except ValueError:
        raise ImproperlyConfigured(f"{name}: is not a URL; {_ENCODING_HINT}") from None
    if parts.scheme not in schemes:
        allowed = " or ".join(f"{scheme}://" for scheme in schemes)
        raise ImproperlyConfigured(f"{name}: must begin with {allowed}")
    # An unencoded #, ? or / ends the host too early.
    if not parts.hostname or any("@" in part for part in parts[2:]):
        raise ImproperlyConfigured(f"{name}: names no host; {_ENCODING_HINT}")
    if port == 0:
        raise ImproperlyConfigured(f"{name}: must have a port from 1 to 65535")
    return parts


def check_one_host(name: str, url: str) -> None:
    authority = url.partition("://")[2].partition("/")[0]
    if "," in authority.rpartition("@")[2]:
        raise ImproperlyConfigured(
            f"{name}: must name one host; put a load balancer in front of the cluster's nodes, "
            "as docs/operations/several-hosts.md describes"
        )


def read_origin(name: str, origin: str) -> str:
    """Returns the origin as browsers send it: in lower case, without a slash or default port."""
    origin = origin.strip().lower().removesuffix("/")
    match = _ORIGIN_PATTERN.fullmatch(origin)
    if not match:
        raise ImproperlyConfigured(
            f"{name}: must list origins such as https://app.example.com, without a path or a *"
        )
    return origin.removesuffix({"http": ":80", "https": ":443"}.get(match["scheme"], ""))


def check_grpc_target(name: str, target: str) -> None:
    """Raises unless the target is `host:port`, or a gRPC scheme with one or more such addresses."""
    if target.startswith(("unix:", "unix-abstract:")):
        return
    addresses = _TARGET_PATTERN.fullmatch(target)
    for address in addresses["addresses"].split(",") if addresses else [target]:
        match = _ADDRESS_PATTERN.fullmatch(address)
        if not match or int(match["port"]) not in _PORTS:
            raise ImproperlyConfigured(
                f"{name}: must be HOST:PORT, dns:///HOST:PORT or ipv4:HOST:PORT,HOST:PORT"
            )


def check_ports(name: str, ports: str) -> None:
    """Raises unless each of libpq's comma-separated ports is valid, or empty for the default."""
    for port in filter(None, ports.split(",")):
        if not port.isdecimal() or int(port) not in _PORTS:
            raise ImproperlyConfigured(f"{name}: must have a port from 1 to 65535")
