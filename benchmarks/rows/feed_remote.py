"""Compares a feed of remote posts with a feed of local tweets."""

from django.db.models import CharField, Value
from django.db.models.functions import Concat

from benchmarks import federating
from benchmarks.datasets import write_follows, write_tweets, write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.rows.feed import PAGE_SIZE, prepare_load, read_feeds
from benchmarks.samples import CheckFailed
from benchmarks.testbed import Testbed
from tweets.models import Tweet

_SERVER_URL = f"{federating.ENVIRONMENT['SITE_URL']}:8443"  # no worker runs, so nothing requests it


def prepare(testbed: Testbed) -> Comparison:
    federating.turn_on(testbed)
    base_url, _ = testbed.web(federating.ENVIRONMENT, threads=4)
    remote_reader, local_reader, *authors = write_users("nearby", 2 + PAGE_SIZE)
    actors = federating.write_people("faraway", [_SERVER_URL] * PAGE_SIZE)
    write_follows([(local_reader, author) for author in authors])
    federating.write_following({remote_reader: actors})
    write_tweets(3 * [author.id for author in authors])
    write_tweets(3 * [actor.id for actor in actors])
    for actor in actors:
        url = Concat(Value(f"{actor.uri}/statuses/"), "id", output_field=CharField())
        Tweet.objects.filter(user_id=actor.id).update(url=url, uri=url)
    requests, bodies = read_feeds(testbed, base_url, [remote_reader])
    if b"/statuses/" not in bodies[0]:
        raise CheckFailed("the feed shows no remote posts")
    return Comparison(
        ours=prepare_load(testbed, base_url, requests, bodies),
        baseline=prepare_load(testbed, base_url, *read_feeds(testbed, base_url, [local_reader])),
    )


ROW = Row(
    name="feed_remote",
    quantity="feed page of 20 remote posts",
    baseline="the same with local tweets",
    unit="pages/s",
    criterion=Criterion.MIN_RATIO,
    goal=1.0,
    prepare=prepare,
    rounds=31,
)
