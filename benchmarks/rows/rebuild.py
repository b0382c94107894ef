import time

from benchmarks.datasets import HeavyReader, newest_entries
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample
from benchmarks.testbed import Testbed
from feed import timeline
from feed.storage import reads

FOLLOWED_COUNT = 1000
TWEET_COUNT = 20_000
_PAGE_SIZE = 20
_READS_PER_ROUND = 5


def prepare(testbed: Testbed) -> Comparison:
    """Measures a feed page without a timeline and with an empty cache."""
    user_id = HeavyReader.make("heavy", followed=FOLLOWED_COUNT, tweets=TWEET_COUNT).user_id
    expected = newest_entries(user_id, _PAGE_SIZE)

    def ours() -> Sample:
        slowest = 0.0
        for _ in range(_READS_PER_ROUND):
            testbed.empty_redis()
            started_at = time.perf_counter()
            page = timeline.read_page(user_id, offset=0, limit=_PAGE_SIZE)
            slowest = max(slowest, time.perf_counter() - started_at)
            stored_timeline = reads.peek(user_id)
            if (
                page.count != _PAGE_SIZE
                or not stored_timeline
                or stored_timeline.entries[:_PAGE_SIZE] != expected
            ):
                raise CheckFailed("the timeline does not start with the newest tweets")
        return Sample(slowest * 1000)

    return Comparison(ours=ours)


ROW = Row(
    name="rebuild",
    quantity="first feed page of a reader of 1,000 authors, slowest of five",
    unit="ms",
    criterion=Criterion.MAX_VALUE,
    goal=30,
    prepare=prepare,
)
