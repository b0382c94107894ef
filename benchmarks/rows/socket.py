import itertools
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager

from django.conf import settings

from accounts.models import User
from benchmarks.datasets import token
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.rows.delivery import start_posting
from benchmarks.samples import Sample
from benchmarks.sockets import Sockets
from benchmarks.testbed import Testbed

SOCKET_COUNT = 500
IDLE_SOCKET_COUNT = 5000
TWEETS_PER_ROUND = 20  # the slowest tweet is reported
_CHANNEL = "benchmark"
_EVENT_BYTES = 1500  # the size of a tweet's event


def prepare_socket(testbed: Testbed) -> Comparison:
    """Measures a tweet's delivery to the WebSockets of 500 followers on an idle system."""
    author = User.objects.get(id=testbed.popular_author.author_id)
    tokens = _tokens(testbed, SOCKET_COUNT)
    numbers = itertools.count(1)
    live, _ = testbed.live()
    _, post = start_posting(testbed, author, worker="feed")
    readers = testbed.enter(closing(Sockets(live, tokens, greeting='"subscribed"')))
    bare = testbed.enter(_broadcast())
    bare_readers = testbed.enter(closing(Sockets(bare, tokens, greeting="101")))

    def publish(text: str) -> None:
        testbed.redis.publish(_CHANNEL, text.ljust(_EVENT_BYTES))

    def slowest(readers: Sockets, send: Callable[[str], object]) -> Sample:
        texts = [f"Snow number {next(numbers)}." for _ in range(TWEETS_PER_ROUND)]
        return Sample(max(readers.milliseconds_until_all_have(text, send) for text in texts))

    return Comparison(
        ours=lambda: slowest(readers, post), baseline=lambda: slowest(bare_readers, publish)
    )


def prepare_idle_sockets(testbed: Testbed) -> Comparison:
    tokens = _tokens(testbed, IDLE_SOCKET_COUNT)
    base_url, process = testbed.live()
    testbed.enter(closing(Sockets(base_url, tokens, greeting='"subscribed"')))
    return Comparison(ours=lambda: Sample(process.read_memory() / 1e6))


def _tokens(testbed: Testbed, count: int) -> list[str]:
    followers = User.objects.filter(id__in=testbed.popular_author.follower_ids[:count])
    return [token(user) for user in followers]


@contextmanager
def _broadcast() -> Iterator[str]:
    """Runs `benchmarks.broadcast`, and yields its URL."""
    command = [sys.executable, "-m", "benchmarks.broadcast", str(settings.REDIS_URL), _CHANNEL]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        assert process.stdout
        try:
            yield f"http://127.0.0.1:{int(process.stdout.readline())}"
        finally:
            process.kill()


ROWS = [
    Row(
        name="socket",
        quantity="tweet → the last of 500 WebSockets, slowest of 20",
        baseline="PUBLISH in Redis, sent to 500 bare sockets",
        unit="ms",
        criterion=Criterion.MAX_VALUE,
        goal=100,
        prepare=prepare_socket,
        rounds=5,
    ),
    Row(
        name="idle_sockets",
        quantity="memory of a live process with 5,000 idle WebSockets",
        unit="MB",
        criterion=Criterion.MAX_VALUE,
        goal=500,
        prepare=prepare_idle_sockets,
        rounds=1,
        warm_up=False,
    ),
]
