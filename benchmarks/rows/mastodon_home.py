"""Compares the home timeline of the Mastodon API with the same tweets from our own API."""

import json

from accounts import services
from benchmarks.harness import Comparison, Criterion, Row
from benchmarks.http_load import bearer, request
from benchmarks.rows.feed import PAGE_SIZE, READER_COUNT, prepare_load, read_feeds
from benchmarks.samples import CheckFailed
from benchmarks.testbed import Testbed
from common.ids import STATUS_ID_OFFSET


def prepare(testbed: Testbed) -> Comparison:
    readers = testbed.social_graph.readers(READER_COUNT)
    app, _ = services.register_app(name="Bench", website="", redirect_uris=["app://"], scope="read")
    tokens = [services.create_grant(app=app, user=user, scope="read") for user in readers]
    base_url, process = testbed.web(threads=4)
    feed_requests, feed_bodies = read_feeds(testbed, base_url, readers)
    path, connection = f"/api/v1/timelines/home?limit={PAGE_SIZE}", testbed.connect(base_url)
    timeline_requests = [request("GET", path, headers=bearer(token)) for token in tokens]
    bodies = [connection.fetch(page).body for page in timeline_requests]
    for body, feed in zip(bodies, feed_bodies, strict=True):
        tweet_ids = [int(status["id"]) - STATUS_ID_OFFSET for status in json.loads(body)]
        if tweet_ids != [int(tweet["id"]) for tweet in json.loads(feed)["tweets"]]:
            raise CheckFailed("a home timeline differs from its feed")
    return Comparison(
        ours=prepare_load(testbed, base_url, timeline_requests, bodies),
        baseline=prepare_load(testbed, base_url, feed_requests, feed_bodies),
        pid=process.pid,
    )


ROW = Row(
    name="mastodon_home",
    quantity="home timeline of 20 through Mastodon's API, with cached accounts",
    baseline="the same tweets from GET /feed",
    unit="pages/s",
    criterion=Criterion.MIN_RATIO,
    gate=0.50,
    goal=0.60,
    prepare=prepare,
    rounds=15,
)
