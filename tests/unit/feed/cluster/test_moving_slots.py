"""Timelines on a Redis Cluster whose slots move."""

import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.db import connections

from deploy.local.conditions import wait_until
from deploy.local.redis_cluster import Node, RedisClusterServers
from feed.storage import keys
from tests.support.features.people_on_cluster import expect_all_current
from tests.support.features.redis_lists import raw
from tests.support.features.timelines import Person, deliver, deliver_all, pending
from tests.support.servers.redis_cluster import Move, count_errors, node_of
from upkeep.auditing import cache as cache_audit

# real commits, because the cache is invalidated after them
pytestmark = [
    pytest.mark.django_db(transaction=True),
    pytest.mark.in_process,
    pytest.mark.real,
    pytest.mark.slow,
    pytest.mark.long,
]


def test_a_timeline_can_be_used_while_its_slot_moves(
    servers: RedisClusterServers, people: list[Person], here: Node, there: Node
) -> None:
    """Its keys move one after the other, and a script with two of them waits for both."""
    writer, follower, _ = people
    key = keys.timeline(follower.id)
    entries = [writer.post()]
    deliver_all()
    follower.feed()
    asked, waited = count_errors(servers, "ASK"), count_errors(servers, "TRYAGAIN")

    there.run("SCRIPT FLUSH")
    move = Move(servers, key, there)
    move.take(key)
    entries.append(writer.post())
    messages = pending()
    deliver(messages)
    assert follower.feed_ids() == entries[::-1]
    assert count_errors(servers, "ASK") > asked

    def unfollow_and_return() -> None:
        try:
            follower.unfollow(writer)
            deliver_all()
            follower.follow(writer)
            deliver_all()
        finally:
            connections.close_all()

    changes = threading.Thread(target=unfollow_and_return)
    changes.start()
    wait_until(lambda: count_errors(servers, "TRYAGAIN") > waited)
    move.end()
    changes.join()
    entries.append(writer.post())
    deliver_all()
    assert node_of(servers, key) is there
    assert raw(follower.id) == [*entries[::-1], 0]
    expect_all_current(people)


def test_pushes_follows_and_pages_while_a_slot_moves(
    servers: RedisClusterServers, people: list[Person], here: Node, there: Node
) -> None:
    writer, follower, _ = people
    moved = count_errors(servers, "MOVED") + count_errors(servers, "ASK")

    key = keys.timeline(follower.id)

    def move() -> None:
        for target in [there, here] * 4:
            Move(servers, key, target).end()

    with ThreadPoolExecutor(1) as pool:
        moving = pool.submit(move)
        while not moving.done():
            tweet = writer.post()
            deliver_all()
            follower.like(tweet)
            for person in people:
                assert person.feed_ids(limit=1) == [tweet]
            follower.unfollow(writer)
            deliver_all()
            assert tweet not in follower.feed_ids()
            follower.follow(writer)
            deliver_all()
        moving.result()
    assert count_errors(servers, "MOVED") + count_errors(servers, "ASK") > moved
    expect_all_current(people)
    found = [finding for page in cache_audit.CHECK.find() for finding in page.findings]
    assert found == []
