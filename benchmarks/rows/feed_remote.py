"""Reading remote posts, and reading local tweets beside them."""

from django.db.models import CharField, Value
from django.db.models.functions import Concat

from benchmarks import federating
from benchmarks.datasets import token, write_follows, write_tweets, write_users
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import bearer, request
from benchmarks.rows.feed import PAGE_SIZE, prepare_load, read_feeds
from benchmarks.samples import CheckFailed, Measure
from benchmarks.server_pids import POSTGRES
from benchmarks.testbed import Testbed
from common.database.transactions import execute
from common.ids import new_id
from tweets.models import Tweet

REMOTE_POST_COUNT = 1_000_000
_SERVER_URL = f"{federating.ENVIRONMENT['SITE_URL']}:8443"  # no worker runs, so nothing requests it
_POSTS_SQL = """
INSERT INTO tweets_tweet (
    id, user_id, content, url, uri, created_at, num_likes, num_replies, num_reposts
)
SELECT %s + n, %s, 'The first snow.', url, url, now(), 0, 0, 0
FROM generate_series(1, %s) n, concat(%s, '/', n) url
"""


def prepare_feed(testbed: Testbed) -> Comparison:
    base_url = testbed.share(_start_site)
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


def prepare_public(testbed: Testbed) -> Comparison:
    """Reads the same page from two cursors: above the remote posts, and below them."""
    base_url = testbed.share(_start_site)
    authors = write_users("public", PAGE_SIZE)
    tweets = write_tweets(3 * [author.id for author in authors])
    [actor], first_id = federating.write_people("prolific", [_SERVER_URL]), new_id()
    testbed.defer(execute, "tweets", "VACUUM ANALYZE tweets_tweet", [])
    testbed.defer(execute, "tweets", "DELETE FROM tweets_tweet WHERE user_id = %s", [actor.id])
    execute("tweets", _POSTS_SQL, [first_id, actor.id, REMOTE_POST_COUNT, actor.uri])
    execute("tweets", "VACUUM ANALYZE tweets_tweet", [])
    connection = testbed.connect(base_url)

    def prepare_page(cursor: int) -> Measure:
        page = request("GET", f"/public?cursor={cursor}", headers=bearer(token(authors[0])))
        ids = [int(tweet["id"]) for tweet in connection.fetch_json(page)["tweets"]]
        if ids != [tweet.id for tweet in reversed(tweets[-PAGE_SIZE:])]:
            raise CheckFailed("/public does not show the newest local tweets")
        return prepare_load(testbed, base_url, [page], [connection.fetch(page).body], POSTGRES)

    return Comparison(ours=prepare_page(new_id()), baseline=prepare_page(first_id))


def _start_site(testbed: Testbed) -> str:
    federating.turn_on(testbed)
    return testbed.web(federating.ENVIRONMENT, threads=4)[0]


ROWS = [
    Row(
        name="feed_remote",
        quantity="feed page of 20 remote posts",
        baseline="the same with local tweets",
        unit="pages/s",
        criterion=Criterion.MIN_RATIO,
        gate=0.90,
        goal=1.0,
        prepare=prepare_feed,
        rounds=31,
    ),
    Row(
        name="feed_remote.public",
        quantity="page of /public behind 1,000,000 newer remote posts",
        baseline="the same page from a cursor below those posts",
        unit="pages/s",
        criterion=Criterion.MIN_RATIO,
        gate=0.90,
        goal=1.0,
        prepare=prepare_public,
        rounds=31,
    ),
]
