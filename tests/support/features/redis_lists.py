"""Reads and writes the Redis lists that store timelines."""

from collections.abc import Sequence

from common.redis.client import redis_client
from feed.storage import keys, writes
from feed.storage.writes import Delivery


def put(owner_id: int, *items: int | str) -> None:
    """Replaces a list's elements; the first is the head."""
    client = redis_client()
    client.delete(keys.timeline(owner_id))
    client.rpush(keys.timeline(owner_id), *items)


def raw(owner_id: int) -> list[int]:
    client = redis_client()
    return [int(item) for item in client.lrange(keys.timeline(owner_id), 0, -1)]


def push(entry_id: int, author_id: int, user_ids: Sequence[int]) -> int:
    return writes.push([Delivery(author_id, [entry_id], user_ids)])


def insert(entry_id: int, author_id: int, user_ids: Sequence[int]) -> int:
    return writes.insert([Delivery(author_id, [entry_id], user_ids)])


def remove(entry_ids: Sequence[int], author_id: int, user_ids: Sequence[int]) -> int:
    return writes.remove([Delivery(author_id, entry_ids, user_ids)])
