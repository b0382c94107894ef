"""Network addresses, in the forms that gRPC and proxies write."""

import ipaddress
import re

_HOST_PATTERN = re.compile(r"\[(?P<bracketed>[^\]]*)\](:\d+)?|(?P<plain>[^:\[\]]*)(:\d+)?")


def is_loopback(target: str) -> bool:
    """Returns whether a gRPC target is this machine.

    A target is one or several `host:port`, with or without a scheme. Returns False if the target
    cannot be parsed.
    """
    scheme, _, rest = target.rpartition("///") if "///" in target else ("", "", target)
    if target.startswith("unix:"):
        return True
    if not scheme and rest.startswith(("ipv4:", "ipv6:", "dns:")):
        rest = rest.partition(":")[2]
    return all(_is_loopback_address(address) for address in rest.split(","))


def _is_loopback_address(address: str) -> bool:
    match = _HOST_PATTERN.fullmatch(address.strip())
    host = match and (match["bracketed"] or match["plain"])
    if not host:
        return False
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def without_port(node: str) -> str:
    """Returns the IP address in `1.2.3.4:5`, `[::1]:5`, `1.2.3.4` or `::1`."""
    if node.startswith("["):
        return node[1:].partition("]")[0]
    return node.partition(":")[0] if node.count(":") == 1 else node
