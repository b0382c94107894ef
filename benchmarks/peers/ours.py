"""Measures our own system: granian, the relay, two workers, and the services over gRPC."""

from collections.abc import Sequence

from accounts.models import User
from benchmarks import timelines
from benchmarks.datasets import token
from benchmarks.http_load import Response, expect_bodies, post_request
from benchmarks.peers.sides import (
    FANOUT,
    PAGE,
    READER_COUNT,
    THREADS,
    TWEET,
    WORKERS,
    Side,
    fetch_json,
    send,
)
from benchmarks.rows.feed import read_feeds
from benchmarks.samples import CheckFailed, Sample, wait_until
from benchmarks.server_pids import POSTGRES, RABBITMQ, REDIS
from benchmarks.testbed import Testbed

TWEETS_PER_ROUND = 20  # posted by the popular author


def start(testbed: Testbed) -> Side:
    readers = testbed.social_graph.readers(READER_COUNT)
    follower_ids = testbed.popular_author.follower_ids
    timelines.fill(testbed.redis, follower_ids)
    url, _ = testbed.web(workers=WORKERS, threads=THREADS)
    testbed.relay()
    testbed.worker("feed")
    testbed.worker("tweets")

    feed_requests, bodies = read_feeds(testbed, url, readers)

    def page() -> Sample:
        watch = testbed.start_stopwatch(POSTGRES, REDIS, RABBITMQ)
        return watch.stop(send(url, feed_requests, expect_bodies(bodies)))

    authors, followed_author = quiet_authors(testbed)
    posts = [post_request(token(author)) for author in authors]

    def tweet() -> Sample:
        before = _count_tweets([*authors, followed_author])
        watch = testbed.start_stopwatch(POSTGRES, REDIS, RABBITMQ)
        count = send(url, posts, expect_created) + 1
        last_tweet_id = fetch_json(url, post_request(token(followed_author)))["tweet"]["id"]
        last_follower = testbed.ranked_authors.follower_ids[followed_author.id][-1]
        timelines.wait_for(testbed.redis, last_follower, int(last_tweet_id))
        _wait_for_tweets([*authors, followed_author], before + count)
        return watch.stop(count)

    popular_post = post_request(token(User(id=testbed.popular_author.author_id)))

    def fanout() -> Sample:
        watch = testbed.start_stopwatch(POSTGRES, REDIS, RABBITMQ)
        responses = [fetch_json(url, popular_post) for _ in range(TWEETS_PER_ROUND)]
        entries = [int(response["tweet"]["id"]) for response in responses]
        timelines.wait_for(testbed.redis, follower_ids[-1], entries[-1])
        sample = watch.stop(TWEETS_PER_ROUND * len(follower_ids))
        timelines.check(testbed.redis, dict.fromkeys(follower_ids, entries))
        return sample

    return Side(name="ours", measures={PAGE: page, TWEET: tweet, FANOUT: fanout})


def quiet_authors(testbed: Testbed) -> tuple[list[User], User]:
    """Returns the authors without followers, and the author with the fewest followers.

    That author posts last, so the delivery of their tweet marks the end of a round.
    """
    followers = testbed.ranked_authors.follower_ids
    users = User.objects.in_bulk(followers)
    least_followed_id = min(
        (id for id in followers if followers[id]), key=lambda id: len(followers[id])
    )
    return [users[id] for id in followers if not followers[id]], users[least_followed_id]


def expect_created(_: int, response: Response) -> None:
    if response.status not in (200, 201):
        raise CheckFailed(f"a POST was answered with {response.status}: {response.body[:200]!r}")


def _count_tweets(authors: Sequence[User]) -> int:
    ids = [author.id for author in authors]
    return sum(User.objects.filter(id__in=ids).values_list("num_tweets", flat=True))


def _wait_for_tweets(authors: Sequence[User], count: int) -> None:
    wait_until(
        lambda: _count_tweets(authors) == count,
        problem="the tweets were not counted",
        poll_seconds=0.01,
    )
