"""The forms of REDIS_URL: one server, or nodes of a Redis Cluster.

`redis+cluster://[user:password@]host:port,host:port,...` specifies a cluster, and
`rediss+cluster://` adds TLS. Not every node must be listed: the client discovers the rest from any
node that responds.
"""

import re

from django.core.exceptions import ImproperlyConfigured

from . import tls
from .addresses import check_url

_CLUSTER_SUFFIX = "+cluster"
_SCHEMES = ("redis", "rediss")


def is_cluster(url: str) -> bool:
    return url.partition("://")[0] in [f"{scheme}{_CLUSTER_SUFFIX}" for scheme in _SCHEMES]


def read_nodes(name: str, url: str, authority: str | None) -> list[str]:
    """Returns a `redis://` or `rediss://` URL for each node that the URL lists."""
    nodes = _split(url) if is_cluster(url) else [url]
    for node in nodes:
        _check(name, node, is_cluster=is_cluster(url))
    return [tls.accept_private_redis(tls.with_authority(name, node, authority)) for node in nodes]


def _split(url: str) -> list[str]:
    """Splits a cluster's URL into one URL per host.

    It avoids `urlsplit`, which since a security fix refuses an IPv6 address in a list of hosts.
    """
    scheme, _, rest = url.partition(f"{_CLUSTER_SUFFIX}://")
    location, *path = re.split(r"(?=[/?#])", rest, maxsplit=1)
    user, at, hosts = location.rpartition("@")
    return [f"{scheme}://{user}{at}{host.strip()}{''.join(path)}" for host in hosts.split(",")]


def _check(name: str, url: str, *, is_cluster: bool) -> None:
    from redis import ConnectionPool  # imported late, as only a real server needs it

    schemes = (
        _SCHEMES
        if is_cluster
        else (*_SCHEMES, f"redis{_CLUSTER_SUFFIX}", f"rediss{_CLUSTER_SUFFIX}")
    )
    parts = check_url(name, url, schemes)
    if not re.fullmatch(r"(/\d*)?", parts.path):
        raise ImproperlyConfigured(
            f"{name}: after the host comes the number of a database, as in /0; "
            "percent-encode user and password"
        )
    try:
        pool = ConnectionPool.from_url(url)
        pool.make_connection()  # does not connect
    except ValueError, TypeError:
        raise ImproperlyConfigured(
            f"{name}: has an option after `?` that redis-py does not know"
        ) from None
    if is_cluster and pool.connection_kwargs.get("db"):
        raise ImproperlyConfigured(f"{name}: a cluster has database 0 only; remove the number")
