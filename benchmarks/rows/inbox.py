"""The cost and the delay of a remote post, from its signed request to a follower's feed.

Both sides run on the same site, and count the processes of `tweet_cpu` and the worker of
notifications and federation. Each side has 100 authors, whom one reader follows. The remote authors
are known, so the site fetches nothing. Signing is the sender's work, and does not count.
"""

import random
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager

from benchmarks import activities, cpu, federating, push_server
from benchmarks.datasets import token, write_follows, write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Load, Response, bearer, request
from benchmarks.rows.feed import read_feeds
from benchmarks.rows.post import AUTHOR_COUNT, CLIENT_COUNT
from benchmarks.rows.tweet_cpu import CONTENT, CpuByProcess, Posting, Web, format_cpu, sample_cpu
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.testbed import Testbed
from common.ids import new_id
from federation.models import Actor, Lane
from messaging.broker import broker
from messaging.models import OutboxEvent
from tweets.models import Tweet

HOST_COUNT = 10
_POSTS_PER_AUTHOR = 3  # in a round; they all fit into the reader's timeline
_DELAYS_PER_ROUND = 10
_POLL_SECONDS = 0.1


class _Site:
    def __init__(self, testbed: Testbed) -> None:
        self._testbed = testbed
        federating.turn_on(testbed)
        federating.drop_events()
        server = testbed.enter(push_server.serving(HOST_COUNT))
        environment = federating.ENVIRONMENT | server.environment
        self.actors = federating.write_people("writer", server.urls * (AUTHOR_COUNT // HOST_COUNT))
        self.reader, *authors = write_users("neighbour", 1 + AUTHOR_COUNT)
        federating.share([user.id for user in (self.reader, *authors)])
        write_follows([(self.reader, author) for author in authors])
        federating.write_following({self.reader: self.actors})
        self.posting = Posting(testbed, authors)
        self.web = self.posting.start_web(**environment)
        worker = testbed.worker("notifications", **environment)
        self.pids = {"web": self.web.pid, "federation worker": worker.pid, **self.posting.pids}
        read_feeds(testbed, self.web.url, [self.reader])

    @contextmanager
    def connect(self) -> Iterator[Web]:
        """Opens the connections for one round, because the server closes idle ones."""
        with closing(Load(self.web.url, connections=CLIENT_COUNT)) as load:
            yield self.web._replace(load=load)

    def measure(self, requests: Sequence[bytes], cpu_by_process: CpuByProcess) -> Sample:
        posts, before = Tweet.objects.filter(id__gt=new_id()), cpu.read_trees(self.pids)
        with self.connect() as web:
            web.load.send_each(requests, _expect_accepted)
        _wait_until_quiet()
        ids, key = set(posts.values_list("id", flat=True)), f"feed:{self.reader.id}"
        if len(ids) != len(requests):
            raise CheckFailed(f"{len(requests)} requests left {len(ids)} posts")
        wait_until(
            lambda: ids <= set(map(int, self._testbed.redis.lrange(key, 0, len(ids) - 1))),
            problem="the posts did not reach the timeline",
            poll_seconds=_POLL_SECONDS,
        )
        return sample_cpu(before, cpu.read_trees(self.pids), len(ids), cpu_by_process)


def prepare_cpu(testbed: Testbed) -> Comparison:
    site = testbed.share(_Site)
    remote_cpu, local_cpu = CpuByProcess(list), CpuByProcess(list)

    def ours() -> Sample:
        requests = [_sign_post(actor, CONTENT) for actor in site.actors * _POSTS_PER_AUTHOR]
        return site.measure(requests, remote_cpu)

    def baseline() -> Sample:
        with site.connect() as web:
            return site.posting.measure(web, local_cpu, pids=site.pids, finish=_wait_until_quiet)

    return Comparison(
        ours=ours,
        baseline=baseline,
        describe=lambda: f"{format_cpu(remote_cpu)}; local: {format_cpu(local_cpu)}",
    )


def prepare_delay(testbed: Testbed) -> Comparison:
    site = testbed.share(_Site)
    connection = testbed.connect(site.web.url)
    feed = request("GET", "/feed?limit=1", headers=bearer(token(site.reader)))

    def time_post(actor: Actor) -> float:
        time.sleep(random.uniform(0, 0.5))  # as on a quiet site, the worker falls asleep
        text = f"Snow {new_id()}"
        post, started_at = _sign_post(actor, text), time.monotonic()
        _expect_accepted(0, connection.fetch(post))
        wait_until(
            lambda: text.encode() in connection.fetch(feed).body,
            problem="the post was not shown",
            poll_seconds=0.02,
        )
        return (time.monotonic() - started_at) * 1000

    return Comparison(ours=lambda: Sample(max(map(time_post, site.actors[:_DELAYS_PER_ROUND]))))


def _sign_post(actor: Actor, text: str) -> bytes:
    note = activities.build_note(actor.uri, text)
    return activities.sign_request(activities.build_activity(actor.uri, "Create", note))


def _expect_accepted(number: int, response: Response) -> None:
    if response.status not in (200, 202):
        raise CheckFailed(f"a post got status {response.status}")


def _wait_until_quiet() -> None:
    queues = ("general_tweets", "tweet_counters", "search_tweets", "notifications", "federation")
    wait_until(
        lambda: (
            not (
                Lane.objects.exists()
                or OutboxEvent.objects.pending().exists()
                or any(map(broker().depth, queues))
            )
        ),
        problem="the posts were not handled",
        poll_seconds=_POLL_SECONDS,
    )


ROWS = [
    Row(
        name="inbox",
        quantity="CPU of all processes for one remote post and its background work",
        baseline="the same for a local tweet",
        unit="ms/tweet",
        criterion=Criterion.MAX_RATIO,
        goal=1.5,
        prepare=prepare_cpu,
        rounds=5,
    ),
    Row(
        name="inbox.delay",
        quantity="remote post → in a follower's GET /feed, idle, the slowest of 10",
        unit="ms",
        criterion=Criterion.MAX_VALUE,
        goal=1000,
        prepare=prepare_delay,
        rounds=3,
        warm_up=False,
    ),
]
