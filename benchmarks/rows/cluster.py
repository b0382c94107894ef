"""Compares the feed worker's handler on a Redis Cluster and on a single Redis server.

The figure is deliveries per second of Redis CPU time, summed over all nodes. Wall-clock time is not
used, because it would only reflect the number of cores if the machine has fewer cores than nodes.
"""

from collections.abc import Sequence
from functools import partial
from typing import Any

from django.conf import settings
from django.test import override_settings

from benchmarks import events, timelines
from benchmarks.cpu import read_trees
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample
from benchmarks.testbed import Testbed
from common.ids import new_ids
from common.redis.client import redis_client
from common.redis.commands import run_all
from deploy.local.redis_cluster import RedisClusterServers
from feed.handlers import WORKER
from feed.storage import keys

TWEETS_PER_ROUND = 10
_NODE_TIMEOUT_SECONDS = 15.0


def prepare(testbed: Testbed) -> Comparison:
    author = testbed.popular_author
    names = [keys.timeline(id) for id in author.follower_ids]
    timelines.fill(testbed.redis, author.follower_ids)
    dumps = run_all([("DUMP", name) for name in names])
    single_server = {"redis": redis_client().info("server")["process_id"]}
    servers = testbed.enter(
        RedisClusterServers(replicas=0, node_timeout_seconds=_NODE_TIMEOUT_SECONDS)
    )
    nodes = {node.address: node.pid for node in servers.nodes}

    def on_cluster() -> Sample:
        with _using_cluster(servers):
            return _measure(author.author_id, names, nodes)

    with _using_cluster(servers):
        run_all([("RESTORE", name, 0, dump) for name, dump in zip(names, dumps, strict=True)])
    return Comparison(
        ours=on_cluster, baseline=partial(_measure, author.author_id, names, single_server)
    )


def _using_cluster(servers: RedisClusterServers) -> Any:
    """Returns a settings override that points the default cache at this cluster."""
    default = settings.CACHES["default"]
    urls = [f"redis://{node.address}" for node in servers.nodes]
    factory = {"CONNECTION_FACTORY": "common.redis.factory.ClusterFactory", "NODES": urls}
    options = default["OPTIONS"] | factory
    cluster = default | {"LOCATION": urls[0], "OPTIONS": options}
    return override_settings(CACHES=settings.CACHES | {"default": cluster})


def _measure(author_id: int, names: Sequence[str], servers: dict[str, int]) -> Sample:
    entries = new_ids(TWEETS_PER_ROUND)
    before = sum(read_trees(servers).values())
    events.handle(
        WORKER, [[events.delivery(id, events.make_created_event(id, author_id)) for id in entries]]
    )
    seconds = sum(read_trees(servers).values()) - before
    heads = run_all([("LINDEX", name, 0) for name in names])
    if set(heads) != {str(entries[-1]).encode()}:
        raise CheckFailed("a timeline lacks the newest entry")
    return Sample(len(entries) * len(names) / seconds)


ROW = Row(
    name="cluster",
    quantity="the feed worker on a Redis Cluster of three",
    baseline="the same on one server",
    unit="deliveries/s of Redis",
    criterion=Criterion.MIN_RATIO,
    goal=0.80,
    prepare=prepare,
    rounds=9,
)
