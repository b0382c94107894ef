from benchmarks import bare_tweets
from benchmarks.datasets import token
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import Load, expect_ok, post_request
from benchmarks.samples import CheckFailed, Sample
from benchmarks.server_pids import POSTGRES, REDIS
from benchmarks.testbed import BASELINE_SETTINGS, Testbed
from common.ids import new_id

AUTHOR_COUNT = 100
CLIENT_COUNT = 32
_ROUND_SECONDS = 1
# These values suit a machine with two cores.
WORKERS = 2
THREADS = 4


def prepare(testbed: Testbed) -> Comparison:
    authors = testbed.social_graph.readers(AUTHOR_COUNT)
    posts = list(
        map(post_request, map(token, authors), testbed.social_graph.contents, strict=False)
    )
    delete_posts_afterwards(testbed)
    bare_tweets.make_tables(testbed, authors)
    base_url, process = testbed.web(workers=WORKERS, threads=THREADS)
    bare_url, _ = testbed.web(module=BASELINE_SETTINGS, workers=WORKERS, threads=THREADS)
    load, bare_load = (
        testbed.load(target, connections=CLIENT_COUNT) for target in (base_url, bare_url)
    )
    cursor = testbed.sql()

    def count(table: str) -> int:
        cursor.execute(f"SELECT count(*) FROM {table}")
        return int(cursor.fetchone()[0])

    def measure(load: Load, *tables: str) -> Sample:
        before = {table: count(table) for table in tables}
        watch = testbed.start_stopwatch(POSTGRES, REDIS)
        response_count = load.run(posts, _ROUND_SECONDS, expect_ok)
        sample = watch.stop(response_count)
        for table in tables:
            if (rows := count(table) - before[table]) != response_count:
                raise CheckFailed(f"{response_count} posts left {rows} rows in {table}")
        return sample

    return Comparison(
        ours=lambda: measure(load, "tweets_tweet", "messaging_outboxevent"),
        baseline=lambda: measure(bare_load, "bare_tweet", "bare_event"),
        pid=process.pid,
    )


def delete_posts_afterwards(testbed: Testbed) -> None:
    cursor = testbed.sql()
    testbed.defer(cursor.execute, "DELETE FROM tweets_tweet WHERE id > %s", [new_id()])
    testbed.defer(cursor.execute, "TRUNCATE messaging_outboxevent")


ROW = Row(
    name="post",
    quantity="POST /tweet, durable, event included",
    baseline="a bare view that reads the author from Redis and inserts both rows",
    unit="tweets/s",
    criterion=Criterion.MIN_RATIO,
    gate=0.34,
    goal=0.72,
    prepare=prepare,
    rounds=11,
)
