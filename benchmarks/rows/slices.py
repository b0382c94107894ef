import itertools
import statistics
import time
from collections.abc import Iterator

from benchmarks import timelines
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.samples import CheckFailed, Sample
from benchmarks.testbed import Testbed
from tweets import services

SMALL_TWEETS_PER_ROUND = 20  # on an idle system
_PAUSE_SECONDS = 0.1  # between two tweets of small authors
_DEADLINE_SECONDS = 60.0


class Fanout:
    """One feed worker with its relay and queues.

    A million followers have short timelines; followers of the small authors have full timelines.
    """

    def __init__(self, testbed: Testbed) -> None:
        self._redis = testbed.redis
        self._million = million = testbed.million_followers
        self.last_id = million.before_id + million.size  # fan-out delivers to this follower last
        timelines.create_short(self._redis, million.before_id, million.size)
        for followers in million.followers_by_small_author.values():
            timelines.fill(self._redis, followers)
        testbed.relay()
        testbed.worker("feed")

    def post_to_all(self) -> int:
        return _post(self._million.author_id)

    def check_all(self, tweet_id: int) -> None:
        million = self._million
        count = timelines.count_starting_with(
            self._redis, million.before_id, million.size, tweet_id
        )
        if count != million.size:
            raise CheckFailed(f"the tweet for {million.size} reached {count}")

    def iter_delays(self) -> Iterator[float]:
        """Posts tweets of the small authors one by one, and yields each tweet's delay in ms.

        The delay ends when the last of the author's ten followers has the tweet in their timeline.
        """
        for author_id, followers in itertools.cycle(
            self._million.followers_by_small_author.items()
        ):
            started_at = time.perf_counter()
            timelines.wait_for(self._redis, followers[-1], _post(author_id))
            yield (time.perf_counter() - started_at) * 1000
            time.sleep(_PAUSE_SECONDS)


def prepare_small(testbed: Testbed) -> Comparison:
    fanout = Fanout(testbed)
    delays = fanout.iter_delays()

    def ours() -> Sample:
        large_id = fanout.post_to_all()
        started_at = time.monotonic()
        small_delays = []
        while not timelines.starts_with(testbed.redis, fanout.last_id, large_id):
            small_delays.append(next(delays))
            if time.monotonic() - started_at > _DEADLINE_SECONDS:
                raise CheckFailed(f"the large tweet takes more than {_DEADLINE_SECONDS:.0f} s")
        fanout.check_all(large_id)
        if len(small_delays) < SMALL_TWEETS_PER_ROUND:
            raise CheckFailed(f"only {len(small_delays)} small tweets during the large one")
        return Sample(statistics.median(small_delays))

    def baseline() -> Sample:
        return Sample(statistics.median(itertools.islice(delays, SMALL_TWEETS_PER_ROUND)))

    return Comparison(ours=ours, baseline=baseline)


def prepare_large(testbed: Testbed) -> Comparison:
    fanout = Fanout(testbed)

    def ours() -> Sample:
        started_at = time.perf_counter()
        large_id = fanout.post_to_all()
        timelines.wait_for(testbed.redis, fanout.last_id, large_id)
        seconds = time.perf_counter() - started_at
        fanout.check_all(large_id)
        return Sample(seconds)

    return Comparison(ours=ours)


def _post(author_id: int) -> int:
    return services.post_tweet(user_id=author_id, content="The first snow.").id


ROWS = [
    Row(
        name="slices",
        quantity="small authors' tweets → timelines, p50, during a fan-out to 1,000,000",
        baseline="the same on an idle system",
        unit="ms",
        criterion=Criterion.MAX_RATIO,
        goal=1.5,
        prepare=prepare_small,
        rounds=7,
        warm_up=False,
    ),
    Row(
        name="million",
        quantity="a tweet → the last of 1,000,000 timelines, one worker",
        unit="s",
        criterion=Criterion.MAX_VALUE,
        goal=None,
        prepare=prepare_large,
        rounds=3,
        warm_up=False,
    ),
]
