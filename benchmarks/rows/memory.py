import statistics

from benchmarks import timelines
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample
from benchmarks.testbed import Testbed
from common.ids import new_ids
from feed.repair import rebuilding
from feed.storage import keys, writes
from feed.storage.writes import Delivery

TIMELINE_COUNT = 100
_BYTES_PER_ID = 8


def prepare(testbed: Testbed) -> Comparison:
    user_ids = testbed.popular_author.follower_ids[:TIMELINE_COUNT]
    author_id = testbed.popular_author.author_id

    def ours() -> Sample:
        """Builds the timelines, then pushes entries until they are trimmed."""
        old_entries = new_ids(timelines.TRIMMED_LENGTH)[::-1]
        for user_id in user_ids:
            writes.drop_timeline(user_id)
            marker = rebuilding.start_building(user_id)
            if marker is None:
                raise CheckFailed("Redis refused to build a timeline")
            rebuilding.finish_building(user_id, marker, old_entries, is_complete=False)
        new_entries = new_ids(timelines.MAX_LENGTH - timelines.TRIMMED_LENGTH + 1)
        writes.push([Delivery(author_id, new_entries, user_ids)])
        sizes = [_measure(testbed, user_id, new_entries) for user_id in user_ids]
        return Sample(statistics.mean(sizes))

    return Comparison(ours=ours, baseline=lambda: Sample(timelines.TRIMMED_LENGTH * _BYTES_PER_ID))


def _measure(testbed: Testbed, user_id: int, new_entries: list[int]) -> int:
    name = keys.timeline(user_id)
    if (length := testbed.redis.llen(name)) != timelines.TRIMMED_LENGTH:
        raise CheckFailed(f"a timeline has {length} entries instead of {timelines.TRIMMED_LENGTH}")
    if not timelines.starts_with(testbed.redis, user_id, new_entries[-1]):
        raise CheckFailed("the newest entry is not at the head")
    return testbed.redis.memory_usage(name, samples=0) or 0


ROW = Row(
    name="memory",
    quantity="memory of a timeline of 800 entries",
    baseline="8 bytes an id",
    unit="bytes",
    criterion=Criterion.MAX_RATIO,
    goal=1.31,
    prepare=prepare,
    rounds=5,
    warm_up=False,
)
