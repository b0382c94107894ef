"""Metrics of the Redis Cluster. Each scrape of `/metrics` queries the nodes."""

import logging
from collections import Counter
from collections.abc import Iterable, Iterator

import redis
from django.conf import settings
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.registry import Collector

from common.redis.client import single_use_client
from common.redis.cluster_state import ClusterState, Node, read_state

_TIMEOUT_SECONDS = 1.0  # per node
_PREFIX = "microblog_redis_cluster"

log = logging.getLogger(__name__)


def _ok_gauge() -> GaugeMetricFamily:
    return GaugeMetricFamily(f"{_PREFIX}_ok", "Whether a node answers and reaches most masters")


def _nodes_gauge() -> GaugeMetricFamily:
    return GaugeMetricFamily(f"{_PREFIX}_nodes", "Nodes", labels=["role", "state"])


def _unserved_slots_gauge() -> GaugeMetricFamily:
    return GaugeMetricFamily(f"{_PREFIX}_unserved_slots", "Slots whose keys are refused")


def _unreplicated_masters_gauge() -> GaugeMetricFamily:
    return GaugeMetricFamily(
        f"{_PREFIX}_masters_without_replica", "Masters with slots that no replica can take over"
    )


def _lag_gauge() -> GaugeMetricFamily:
    return GaugeMetricFamily(
        f"{_PREFIX}_replica_lag_bytes",
        "Bytes of writes that a replica has not acknowledged",
        labels=["replica"],
    )


class ClusterMetrics(Collector):
    """Collects the metrics. If no node responds, it reports only `ok`, which is 0."""

    def describe(self) -> Iterable[GaugeMetricFamily]:
        return [
            _ok_gauge(),
            _nodes_gauge(),
            _unserved_slots_gauge(),
            _unreplicated_masters_gauge(),
            _lag_gauge(),
        ]

    def collect(self) -> Iterator[GaugeMetricFamily]:
        ok = _ok_gauge()
        try:
            state = read_state(settings.REDIS_NODES, timeout=_TIMEOUT_SECONDS)
        except (redis.ConnectionError, redis.TimeoutError) as error:
            log.warning("could not ask the Redis Cluster: %s", error)
            ok.add_metric([], 0.0)
            yield ok
            return
        ok.add_metric([], float(state.is_ok))
        yield ok
        yield from _measure(state)


def _measure(state: ClusterState) -> Iterator[GaugeMetricFamily]:
    nodes, unserved_slots, unreplicated_masters, lag = (
        _nodes_gauge(),
        _unserved_slots_gauge(),
        _unreplicated_masters_gauge(),
        _lag_gauge(),
    )
    counts = Counter((node.is_master, node.is_up) for node in state.nodes)
    for is_master in (True, False):
        for is_up in (True, False):
            labels = ["master" if is_master else "replica", "up" if is_up else "down"]
            nodes.add_metric(labels, counts[is_master, is_up])
    unserved_slots.add_metric([], state.unserved_slots)
    unreplicated_masters.add_metric([], len(state.masters_without_replica))
    for node in state.nodes:
        if node.is_master and node.is_up:
            for replica, size in _measure_lag(node).items():
                lag.add_metric([replica], size)
    yield from (nodes, unserved_slots, unreplicated_masters, lag)


def _measure_lag(master: Node) -> dict[str, int]:
    """Returns each replica's lag by its address, or nothing if the master does not respond."""
    try:
        with single_use_client(master.url, timeout=_TIMEOUT_SECONDS) as client:
            info = client.info("replication")
    except redis.ConnectionError, redis.TimeoutError:
        return {}
    master_offset = int(info["master_repl_offset"])
    replicas = (info[f"slave{number}"] for number in range(int(info["connected_slaves"])))
    return {
        f"{replica['ip']}:{replica['port']}": max(master_offset - int(replica["offset"]), 0)
        for replica in replicas
    }
