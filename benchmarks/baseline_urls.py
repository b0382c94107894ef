"""Minimal ("bare") views without our code, which are the baselines for the web process.

They run on the same server as our real views, make the same round trips and copy as many bytes.
Machines differ in what a system call costs relative to the interpreter, so a baseline without these
calls would give each machine a different ratio.
"""

import threading
from functools import cache
from typing import Any

import jwt
import orjson
import redis
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.urls import path
from django.utils import timezone

from common.ids import new_id
from deploy.local.readiness import connect
from grpc_services.channels import channel
from grpc_services.generated import tweet_service_pb2 as pb
from grpc_services.generated.tweet_service_pb2_grpc import TweetStub
from hydration.shapes.tweets import TWEET_EXAMPLE

_POST_SQL = """
WITH event AS (
    INSERT INTO bare_event (id, routing_key, body, created_at)
    VALUES (%(id)s, 'tweet.created', %(body)s, %(created_at)s)
)
INSERT INTO bare_tweet (id, user_id, content, num_likes, num_replies, num_reposts, created_at)
VALUES (%(id)s, %(user_id)s, %(content)s, 0, 0, 0, %(created_at)s)
"""
_FRAGMENT_START = b'{"id"'  # the JSON of each tweet and each author starts with this


def store_page(user_id: int, body: bytes) -> None:
    _call_redis("RPUSH", f"bare:page:{user_id}", *body.split(_FRAGMENT_START))


def feed(request: HttpRequest) -> HttpResponse:
    user_id = _user_id(request.META["HTTP_AUTHORIZATION"])
    fragments = _call_redis("LRANGE", f"bare:page:{user_id}", 0, -1)
    return HttpResponse(_FRAGMENT_START.join(fragments), content_type="application/json")


def post(request: HttpRequest) -> HttpResponse:
    """Inserts a tweet and its event. Call `benchmarks.bare_tweets.make_tables` first."""
    user_id = _user_id(request.META["HTTP_AUTHORIZATION"])
    author = _call_redis("GET", f"bare:author:{user_id}")
    tweet = orjson.loads(request.body)
    tweet |= {"id": new_id(), "user_id": user_id, "created_at": timezone.now()}
    _cursor(threading.get_ident()).execute(
        _POST_SQL, tweet | {"body": orjson.dumps(tweet).decode()}
    )
    payload = TWEET_EXAMPLE | tweet | {"author": orjson.loads(author)}
    return HttpResponse(orjson.dumps({"tweet": payload}), content_type="application/json")


def nothing(request: HttpRequest) -> HttpResponse:
    return HttpResponse(b"{}", content_type="application/json")


def one_call(request: HttpRequest) -> HttpResponse:
    _stub().GetTweets(pb.GetTweetsReq(), timeout=5)
    return nothing(request)


@cache
def _user_id(authorization: str) -> int:
    """Returns the token's user id. It is memoized, as in our own code."""
    return int(jwt.decode(authorization.split()[1], options={"verify_signature": False})["user_id"])


def _call_redis(*command: object) -> Any:
    """Runs a command without redis-py's pool, which makes more system calls than our code."""
    connection = _redis(threading.get_ident())
    connection.send_command(*command)
    return connection.read_response()


@cache
def _redis(thread_id: int) -> Any:
    pool = redis.ConnectionPool.from_url(str(settings.REDIS_URL), socket_timeout=5)
    return pool.make_connection()


@cache
def _cursor(thread_id: int) -> Any:
    return connect("tweets").cursor()


@cache
def _stub() -> TweetStub:
    return TweetStub(channel("tweets"))


urlpatterns = [
    path("feed", feed),
    path("tweet", post),
    path("one-call", one_call),
    path("health", nothing),
]
