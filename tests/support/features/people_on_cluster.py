"""Helpers for tests of timelines on a Redis Cluster."""

from collections.abc import Callable, Sequence

from common.ids import new_id
from common.redis.nodes import nodes
from deploy.local.redis_cluster import Node
from feed.repair.differences import compare
from feed.storage import keys
from tests.support.features.timelines import Person, expected_entries


def id_on(node: Node, key: Callable[[int], str] = keys.timeline) -> int:
    """Returns a new id whose key is on this node."""
    while nodes().find(key(id := new_id())).address != node.address:
        pass
    return id


def expect_all_current(people: Sequence[Person]) -> None:
    for person in people:
        assert person.feed_entries() == expected_entries(person.id)
        assert not compare(person.id)
