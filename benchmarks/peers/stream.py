"""Measures Stream-Framework's fan-out and reads, without HTTP, a broker or a database."""

import itertools
import json
from collections.abc import Sequence
from typing import Any

from django.conf import settings

from benchmarks.peers import venvs
from benchmarks.peers.sides import FANOUT, PAGE, PAGE_SIZE, READER_COUNT, Side
from benchmarks.samples import CheckFailed, Sample
from benchmarks.server_pids import REDIS
from benchmarks.testbed import Testbed

_SCRIPT = "fan_out.py"
_OLD_AUTHOR = 1
_OLD_TWEETS = 100  # Stream-Framework's default timeline length
_READS_PER_READER = 5  # in a round


def start(testbed: Testbed) -> Side:
    author_id, follower_ids = testbed.popular_author.author_id, testbed.popular_author.follower_ids
    python = f"{venvs.make('stream-framework')}/python"
    folder = venvs.FOLDER / "stream_framework"
    process = testbed.enter(
        venvs.running([python, _SCRIPT], folder=folder, environment={}, piped=True)
    )

    def call_peer(message: Any) -> Any:
        assert process.stdin
        assert process.stdout
        process.stdin.write(json.dumps(message).encode() + b"\n")
        process.stdin.flush()
        reply = process.stdout.readline()
        if not reply:
            raise CheckFailed("Stream-Framework's process ended")
        return None if reply == b"ready\n" else json.loads(reply)

    followers = {author_id: list(follower_ids), _OLD_AUTHOR: list(follower_ids[:1])}
    call_peer({"redis_url": str(settings.REDIS_URL), "followers": followers})
    numbers = itertools.count(1)  # Stream-Framework allows ids of at most ten digits

    def post(author_id: int, count: int = 1) -> None:
        ids = list(itertools.islice(numbers, count))
        call_peer(("post", {"author_id": author_id, "tweet_ids": ids}))

    post(_OLD_AUTHOR, _OLD_TWEETS)
    first, *others = keys = [f"peer:home:{user_id}" for user_id in follower_ids]
    pipeline = testbed.redis.pipeline(transaction=False)
    for key in others:
        pipeline.copy(first, key)
    pipeline.execute()
    read = (
        "read",
        {"user_ids": list(follower_ids[:READER_COUNT]) * _READS_PER_READER, "limit": PAGE_SIZE},
    )

    def page() -> Sample:
        watch = testbed.start_stopwatch(REDIS)
        lengths = call_peer(read)
        sample = watch.stop(READER_COUNT * _READS_PER_READER)
        if set(lengths) != {PAGE_SIZE}:
            raise CheckFailed("a page of Stream-Framework is not full")
        return sample

    def fanout() -> Sample:
        before = _newest(testbed, keys)
        watch = testbed.start_stopwatch(REDIS)
        post(author_id)
        sample = watch.stop(len(follower_ids))
        after = _newest(testbed, keys)
        if len(after) != 1 or after == before:
            raise CheckFailed("Stream-Framework's tweet did not reach all timelines")
        return sample

    return Side(name="Stream-Framework", measures={PAGE: page, FANOUT: fanout})


def _newest(testbed: Testbed, keys: Sequence[str]) -> set[bytes]:
    """Returns the newest entries of these timelines."""
    pipeline = testbed.redis.pipeline(transaction=False)
    for key in keys:
        pipeline.zrevrange(key, 0, 0)
    return {entry for [entry] in pipeline.execute()}
