"""Fills timelines in Redis quickly, and checks them after a fan-out."""

import subprocess
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import batched
from urllib.parse import urlsplit

import redis
from django.conf import settings

from benchmarks.datasets import FOLLOWER_COUNT
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.server_pids import REDIS
from benchmarks.testbed import Testbed
from common.ids import RANDOM_BITS
from deploy.services import programs
from feed.storage.keys import timeline

TRIMMED_LENGTH = settings.FEED_SHOWN
MAX_LENGTH = TRIMMED_LENGTH + 64
# The maximum number of entries that a timeline gets before it is trimmed: one batch of events.
_MAX_UNTRIMMED_PUSHES = 100
_OLD_ENTRY_ID = (200_000_000_000 << RANDOM_BITS) - 1  # older than all entries that the rows push


def fill(client: redis.Redis, user_ids: Sequence[int]) -> None:
    _fill(client, [timeline(id) for id in user_ids])


def _fill(client: redis.Redis, keys: Sequence[str]) -> None:
    """Creates lists of 800 to 864 entries, as trimming leaves them."""
    lengths = range(TRIMMED_LENGTH, MAX_LENGTH + 1)
    for length in lengths:
        entries = [_OLD_ENTRY_ID - number * (1 << RANDOM_BITS) for number in range(length)]
        client.delete(f"full:{length}")
        client.rpush(f"full:{length}", *entries)
    for names in batched(keys, 1000):
        pipeline = client.pipeline(transaction=False)
        for number, name in enumerate(names):
            pipeline.copy(f"full:{lengths[number % len(lengths)]}", name, replace=True)
        pipeline.execute()


_RANGE_SIZE = 10_000  # ids per script
# Lua iterates over only this many trailing digits, because its numbers cannot hold a whole id.
_DIGITS = 7
_CREATE_RANGE_LUA = """
for n = tonumber(ARGV[2]), tonumber(ARGV[3]) do
  redis.call('RPUSH', 'feed:' .. ARGV[1] .. string.format('%07d', n), ARGV[4], '0')
end
"""
_COUNT_RANGE_LUA = """
local count = 0
for n = tonumber(ARGV[2]), tonumber(ARGV[3]) do
  local head = redis.call('LINDEX', 'feed:' .. ARGV[1] .. string.format('%07d', n), 0)
  if head == ARGV[4] then count = count + 1 end
end
return count
"""


def create_short(client: redis.Redis, before_id: int, count: int) -> None:
    """Creates lists of one old entry for the `count` users after `before_id`."""
    _for_ranges(client, _CREATE_RANGE_LUA, before_id, count, _OLD_ENTRY_ID)


def count_starting_with(client: redis.Redis, before_id: int, count: int, entry_id: int) -> int:
    """Returns how many of these users have the entry at the head of their timeline."""
    return sum(_for_ranges(client, _COUNT_RANGE_LUA, before_id, count, entry_id))


def _for_ranges(
    client: redis.Redis, source: str, before_id: int, count: int, entry_id: int
) -> list[int]:
    script = client.register_script(source)
    prefix = str(before_id)[:-_DIGITS]
    return [
        script(args=[prefix, first, min(first + _RANGE_SIZE - 1, count), entry_id]) or 0
        for first in range(1, count + 1, _RANGE_SIZE)
    ]


def starts_with(client: redis.Redis, user_id: int, entry_id: int) -> bool:
    return client.lindex(timeline(user_id), 0) == str(entry_id).encode()


def wait_for(client: redis.Redis, user_id: int, entry_id: int) -> None:
    """Waits until the entry is at the head of the user's timeline."""
    has_arrived = partial(starts_with, client, user_id, entry_id)
    wait_until(has_arrived, problem="a tweet did not arrive", poll_seconds=0.001)


def check(client: redis.Redis, newest: Mapping[int, Collection[int]]) -> None:
    """Checks that each timeline starts with these entries, once each, and is trimmed."""
    for batch in batched(newest.items(), 1000):
        pipeline = client.pipeline(transaction=False)
        for user_id, entries in batch:
            pipeline.lrange(timeline(user_id), 0, len(entries))
            pipeline.llen(timeline(user_id))
        replies = pipeline.execute()
        for (_, entries), head, length in zip(batch, replies[::2], replies[1::2], strict=True):
            expected = {str(id).encode() for id in entries}
            if set(head[:-1]) != expected or head[-1] in expected:
                raise CheckFailed("a timeline does not start with the new entries, once each")
            if not TRIMMED_LENGTH <= length <= MAX_LENGTH + _MAX_UNTRIMMED_PUSHES:
                raise CheckFailed(f"a timeline has {length} entries")


def fill_baseline(client: redis.Redis) -> None:
    """Creates the lists of `lpush_baseline`, with the same initial lengths as our timelines."""
    _fill(client, _baseline_keys())


def lpush_baseline(testbed: Testbed, tweets: int) -> Sample:
    """Runs redis-benchmark with one LPUSH per delivery, to the same number of lists."""
    program = programs.find("redis-benchmark")
    if program is None:
        raise CheckFailed(programs.describe_missing("redis-benchmark"))
    pushes, before = tweets * FOLLOWER_COUNT, _count_entries(testbed.redis)
    url = urlsplit(str(settings.REDIS_URL))
    command = [
        str(program), "-h", str(url.hostname), "-p", str(url.port),
        "--dbnum", url.path[1:] or "0", "-P", "1000", "-c", "1", "-n", str(pushes),
        "-r", str(FOLLOWER_COUNT), "--csv", "LPUSH", "feed:__rand_int__", str(_OLD_ENTRY_ID),
    ]  # fmt: skip
    watch = testbed.start_stopwatch(REDIS)
    result = subprocess.run(command, capture_output=True, text=True, check=True)
    sample = watch.stop(pushes)
    if _count_entries(testbed.redis) - before != pushes:
        raise CheckFailed("redis-benchmark did not push all entries")
    # redis-benchmark's own figure excludes its start-up time.
    return replace(sample, figure=float(result.stdout.splitlines()[-1].split(",")[1].strip('"')))


def _baseline_keys() -> list[str]:
    """Returns the keys as redis-benchmark expands `feed:__rand_int__`."""
    return [f"feed:{number:012}" for number in range(FOLLOWER_COUNT)]


def _count_entries(client: redis.Redis) -> int:
    pipeline = client.pipeline(transaction=False)
    for name in _baseline_keys():
        pipeline.llen(name)
    return sum(pipeline.execute())
