"""Measures the peer in home_timeline/, a conventional home timeline with Celery and the ORM."""

import secrets
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any

import jwt
from django.conf import settings

from accounts.models import User
from benchmarks import amqp
from benchmarks.datasets import newest_entries
from benchmarks.http_load import Connection, bearer, expect_bodies, post_request, request
from benchmarks.peers import venvs
from benchmarks.peers.ours import expect_created, quiet_authors
from benchmarks.peers.sides import FANOUT, PAGE, READER_COUNT, THREADS, TWEET, WORKERS, Side, send
from benchmarks.samples import CheckFailed, NotReady, Sample, wait_until
from benchmarks.server_pids import POSTGRES, RABBITMQ, REDIS
from benchmarks.testbed import Testbed
from deploy.local import ports

_FOLDER = venvs.FOLDER / "home_timeline"
_QUEUE = "celery"

_COPY_SQL = """
INSERT INTO peer.timeline_user (id, password, is_superuser, username, first_name, last_name, email,
        is_staff, is_active, date_joined)
    SELECT id, '', false, username, display_name, '', email, false, true, created_at
    FROM public.accounts_user;
INSERT INTO peer.timeline_follow (follower_id, followed_id)
    SELECT follower_id, following_id FROM public.accounts_follow;
INSERT INTO peer.timeline_tweet (id, author_id, content, num_likes, created_at)
    SELECT id, user_id, content, num_likes, created_at FROM public.tweets_tweet;
INSERT INTO peer.timeline_feedentry (user_id, tweet_id)
    SELECT follower_id, t.id FROM peer.timeline_tweet t
        JOIN peer.timeline_follow f ON f.followed_id = t.author_id
    UNION ALL SELECT author_id, id FROM peer.timeline_tweet;
SELECT setval(pg_get_serial_sequence('peer.timeline_tweet', 'id'),
    (SELECT max(id) FROM peer.timeline_tweet));
ANALYZE;
"""


def start(testbed: Testbed) -> Side:
    """Starts gunicorn and a Celery worker, on the same servers and data as our system."""
    readers = testbed.social_graph.readers(READER_COUNT)
    authors, followed_author = quiet_authors(testbed)
    popular_author = User(id=testbed.popular_author.author_id)
    environment = {
        "PEER_DATABASE_URL": str(settings.DATABASE_URL),
        "RABBITMQ_URL": str(settings.RABBITMQ_URL),
        "SECRET_KEY": secrets.token_hex(32),
        "DJANGO_SETTINGS_MODULE": "project.settings",
    }
    token = partial(_token, key=environment["SECRET_KEY"])

    cursor = testbed.sql()
    cursor.execute("DROP SCHEMA IF EXISTS peer CASCADE; CREATE SCHEMA peer")
    testbed.defer(cursor.execute, "DROP SCHEMA peer CASCADE")
    url = testbed.enter(_running(environment, cursor))
    connection = testbed.connect(url)

    feed_requests = [request("GET", "/feed", headers=bearer(token(user))) for user in readers]
    bodies = []
    for user, page_request in zip(readers, feed_requests, strict=True):
        tweet_ids = [row["tweet"]["id"] for row in connection.fetch_json(page_request)["results"]]
        if tweet_ids != newest_entries(user.id, len(tweet_ids)):
            raise CheckFailed(f"the peer's feed of {user} differs from the database")
        bodies.append(connection.fetch(page_request).body)

    def page() -> Sample:
        watch = testbed.start_stopwatch(POSTGRES, REDIS, RABBITMQ)
        return watch.stop(send(url, feed_requests, expect_bodies(bodies)))

    cursor.execute("SELECT max(id) FROM peer.timeline_tweet")
    [[newest_id]] = cursor.fetchall()

    def wait_for_entries(count: int) -> None:
        """Waits until the tweets of this round have `count` timeline entries in total."""

        def has_all() -> bool:
            cursor.execute(
                "SELECT count(*) FROM peer.timeline_feedentry WHERE tweet_id > %s", [newest_id]
            )
            return bool(cursor.fetchone() == (count,))

        wait_until(has_all, problem="the Celery worker did not finish", poll_seconds=0.02)

    def clean() -> None:
        cursor.execute("DELETE FROM peer.timeline_feedentry WHERE tweet_id > %s", [newest_id])
        cursor.execute("DELETE FROM peer.timeline_tweet WHERE id > %s", [newest_id])

    def post_as(user: User) -> None:
        with closing(Connection(url)) as connection:
            expect_created(0, connection.fetch(post_request(token(user))))

    posts = [post_request(token(author)) for author in authors]
    follower_count = len(testbed.ranked_authors.follower_ids[followed_author.id])

    def tweet() -> Sample:
        watch = testbed.start_stopwatch(POSTGRES, REDIS, RABBITMQ)
        count = send(url, posts, expect_created) + 1
        post_as(followed_author)
        wait_for_entries(count + follower_count)
        sample = watch.stop(count)
        clean()
        return sample

    def fanout() -> Sample:
        deliveries = len(testbed.popular_author.follower_ids)
        watch = testbed.start_stopwatch(POSTGRES, REDIS, RABBITMQ)
        post_as(popular_author)
        wait_for_entries(deliveries + 1)
        sample = watch.stop(deliveries)
        clean()
        return sample

    return Side(name="Celery and ORM", measures={PAGE: page, TWEET: tweet, FANOUT: fanout})


@contextmanager
def _running(environment: Mapping[str, str], cursor: Any) -> Iterator[str]:
    """Runs the peer's processes, and yields the URL of its web server."""
    commands, port = venvs.make("home-timeline"), ports.find_free()
    django, web, worker = (
        [f"{commands}/django-admin", "migrate", "--verbosity=0", "--pythonpath=."],
        [
            f"{commands}/gunicorn", "project.wsgi", f"--bind=127.0.0.1:{port}",
            f"--workers={WORKERS}", f"--threads={THREADS}", "--worker-class=gthread",
            "--keep-alive=75", "--log-level=warning",
        ],
        [
            f"{commands}/celery", "--app=project", "worker", f"--concurrency={WORKERS}",
            "--loglevel=WARNING",
        ],
    )  # fmt: skip
    with venvs.running(django, folder=_FOLDER, environment=environment) as migrating:
        if migrating.wait(60) != 0:
            raise NotReady("migrate failed")
    cursor.execute(_COPY_SQL)
    with (
        venvs.running(web, folder=_FOLDER, environment=environment),
        venvs.running(worker, folder=_FOLDER, environment=environment),
    ):
        with amqp.open_channel() as channel:
            channel.queue_declare(_QUEUE, durable=True)

            def is_ready() -> bool:
                consumers = channel.queue_declare(_QUEUE, passive=True).method.consumer_count
                return consumers > 0 and ports.accepts_connections(port)

            wait_until(is_ready, problem="the Celery worker did not start")
        yield f"http://127.0.0.1:{port}"


def _token(user: User, key: str) -> str:
    payload = {
        "token_type": "access",
        "user_id": str(user.id),
        "jti": secrets.token_hex(16),
        "exp": datetime.now(UTC) + timedelta(hours=1),
    }
    return jwt.encode(payload, key, algorithm="HS256")
