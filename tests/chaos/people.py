"""The accounts and follows that exist before the load begins."""

import random
from collections import Counter

import httpx
import psycopg2

from deploy.local.conditions import wait_until
from deploy.local.public_data import find_public_data
from tests.chaos.site import START_SECONDS, Site

GRAPH = find_public_data("socfb-Reed98/socfb-Reed98.edges")
SHORT_NODES = 60


def seed_people(site: Site, rng: random.Random, nodes: int | None) -> list[str]:
    """Creates users and follows from the graph, and returns the usernames.

    If `nodes` is given, only that many of the best-connected users are created.
    """
    if GRAPH:
        edges = [tuple(line.split()[:2]) for line in GRAPH.read_text().splitlines() if line]
        edges = [edge for edge in edges if edge[0].isalnum()]
    else:
        edges = [(str(a), str(b)) for a in range(200) for b in rng.sample(range(200), 10)]
    names = sorted({name for edge in edges for name in edge})
    if nodes is not None:
        # Choosing the best-connected users keeps the subgraph as dense as the whole graph.
        degrees = Counter(name for edge in edges for name in edge)
        names = sorted(names, key=lambda name: (-degrees[name], name))[:nodes]
    name_set = set(names)
    selected_edges = [(a, b) for a, b in edges if a != b and a in name_set and b in name_set]
    file = site.folder / "graph"
    file.write_text("\n".join(map(" ".join, selected_edges)))
    result = site.manage("seed_demo", "--graph", str(file))
    assert result.returncode == 0, result.stderr
    # The whole graph takes longer, because it causes about 40,000 events.
    seconds = START_SECONDS if nodes else 4 * START_SECONDS
    wait_until(lambda: not in_flight(site), seconds, poll_seconds=1)
    with_account = {name for edge in selected_edges for name in edge}
    return [f"node-{name}" for name in names if name in with_account]


def in_flight(site: Site) -> dict[str, int]:
    """Counts the unhandled events in each queue and in the outbox."""
    try:
        waiting = {name: depth for name, depth in site.depths().items() if depth}
        [(pending,)] = site.query(
            "SELECT count(*) FROM messaging_outboxevent WHERE published_at IS NULL"
        )
    except httpx.HTTPError, psycopg2.Error:
        return {"servers": 1}
    return waiting | ({"outbox": int(pending)} if pending else {})
