"""Decides to which IP addresses the site may connect when it requests a user-supplied URL.

Python's versions disagree on `is_global`, so the ranges are listed here. They come from
https://www.iana.org/assignments/iana-ipv4-special-registry and its counterpart for IPv6.
"""

from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network

from django.conf import settings

_WEB_PORTS = (80, 443)
_GLOBAL_IPV6 = ip_network("2000::/3")
_SPECIAL_NETWORKS = tuple(
    ip_network(text)
    for text in (
        "0.0.0.0/8",  # this host
        "10.0.0.0/8",  # private
        "100.64.0.0/10",  # carriers' NAT
        "127.0.0.0/8",  # loopback
        "168.63.129.16/32",  # Azure's services for its own machines
        "169.254.0.0/16",  # link-local, with the metadata services of clouds
        "172.16.0.0/12",  # private
        "192.0.0.0/24",  # protocol assignments
        "192.0.2.0/24",  # documentation
        "192.88.99.0/24",  # 6to4 relays
        "192.168.0.0/16",  # private
        "198.18.0.0/15",  # benchmarks
        "198.51.100.0/24",  # documentation
        "203.0.113.0/24",  # documentation
        "224.0.0.0/3",  # multicast, reserved and broadcast
        "2001::/23",  # protocol assignments, with Teredo
        "2001:db8::/32",  # documentation
        "2002::/16",  # 6to4, which can carry any IPv4 address
        "3fff::/20",  # documentation
    )
)


def is_public(address: IPv4Address | IPv6Address) -> bool:
    if address.version == 6 and address not in _GLOBAL_IPV6:
        return False
    return not any(address in network for network in _SPECIAL_NETWORKS)


def may_connect(ip: str, port: int) -> bool:
    """Returns whether an outgoing request may connect to this IP address and port.

    `OUTGOING_DENY` takes precedence over `OUTGOING_ALLOW`, whose networks may use any port.
    """
    address = ip_address(ip)
    if any(address in network for network in settings.OUTGOING_DENY):
        return False
    if any(address in network for network in settings.OUTGOING_ALLOW):
        return True
    return port in _WEB_PORTS and is_public(address)
