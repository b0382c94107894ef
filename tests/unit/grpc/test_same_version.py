"""A server refuses callers of another version, and these treat the refusal as an outage."""

from collections.abc import Iterator
from logging import WARNING

import grpc
import orjson
import pytest
from msgspec import msgpack
from pytest_django.fixtures import Settings

from accounts.auth import tokens
from accounts.models import User
from common.errors import Unavailable
from deploy.local.conditions import wait_until
from grpc_services import channels
from grpc_services.clients import accounts
from grpc_services.clients.tweet_counts import TweetIncrement, apply_increments
from grpc_services.generated import user_service_pb2 as pb
from grpc_services.people import acting, caller_metadata
from grpc_services.servers import Server
from messaging.broker import broker
from messaging.relay import relay_all
from tests.support.channels import network, reset_channels
from tests.support.fixture_types import Drain, SignIn
from tweets import operations as tweets
from tweets.handlers import WORKER
from tweets.models import Tweet
from tweets.services import post_tweet
from upkeep import probes

pytestmark = pytest.mark.usefixtures("server_version")

OTHER_VERSION = "9.0.0 (data format 99)"
REMEDY = "stop all processes of the site, and start them with one version"


@pytest.fixture
def server_version(settings: Settings, transactional_db: None) -> Iterator[str]:
    """Serves accounts and tweets over the network. Tests then set the version of the callers."""
    server = Server("accounts", "tweets", address="127.0.0.1:0")
    server.start()
    settings.GRPC_CHANNELS = settings.GRPC_CHANNELS | {
        "accounts": network(server.port),
        "tweets": network(server.port),
    }
    reset_channels()
    yield settings.SITE_VERSION
    server.stop()
    reset_channels()


def call_without_version(path: str, body: bytes = b"", metadata: tuple = ()) -> grpc.StatusCode:
    try:
        channels.channel("accounts").unary_unary(path)(body, timeout=10, metadata=metadata)
    except grpc.RpcError as error:
        return error.code()
    return grpc.StatusCode.OK


def list_problems(caplog: pytest.LogCaptureFixture, logger: str) -> list[str]:
    records = [record for record in caplog.records if record.levelno >= WARNING]
    assert not any(record.exc_info for record in records)
    return [record.getMessage() for record in records if record.name == logger]


@pytest.mark.core
def test_a_caller_of_another_version_writes_nothing(
    alice: User, settings: Settings, server_version: str
) -> None:
    with acting(token=tokens.issue(alice).token, address="192.0.2.7"):
        settings.SITE_VERSION = OTHER_VERSION
        with pytest.raises(Unavailable):
            tweets.post("Refused.")
        settings.SITE_VERSION = server_version
        tweets.post("Accepted.")

    assert [tweet.content for tweet in Tweet.objects.all()] == ["Accepted."]


def test_both_sides_log_the_versions_and_the_remedy(
    settings: Settings, server_version: str, caplog: pytest.LogCaptureFixture
) -> None:
    settings.SITE_VERSION = OTHER_VERSION
    line = f"the gRPC server runs {server_version}, but its caller runs {OTHER_VERSION}: {REMEDY}"

    with pytest.raises(Unavailable):
        accounts.get_users([1])
    with pytest.raises(Unavailable):
        accounts.get_users([2])

    assert list_problems(caplog, "grpc_services.servers") == [line]
    assert list_problems(caplog, "grpc_services.errors") == [f"accounts: {line}"] * 2


def test_a_request_gets_a_503_that_reveals_no_version(
    alice: User, sign_in: SignIn, settings: Settings, server_version: str
) -> None:
    client = sign_in(alice)
    settings.SITE_VERSION = OTHER_VERSION

    response = client.get("/users/alice/tweets")

    assert response.status_code == 503
    assert server_version not in response.text


def test_a_worker_of_another_version_leaves_its_message_for_the_right_one(
    alice: User, settings: Settings, server_version: str, drain: Drain
) -> None:
    post_tweet(user_id=alice.id, content="Counted once.")
    relay_all(broker())
    wait_until(lambda: broker().depth(WORKER.queue) == 1)

    settings.SITE_VERSION = OTHER_VERSION
    with pytest.raises(Unavailable):
        wait_until(lambda: broker().run_once(WORKER))
    broker().close()  # closing returns the unacknowledged message

    wait_until(lambda: broker().depth(WORKER.queue) == 1)
    assert User.objects.get(id=alice.id).num_tweets == 0
    settings.SITE_VERSION = server_version
    drain()
    assert User.objects.get(id=alice.id).num_tweets == 1


def test_the_probe_of_ready_and_doctor_fails_for_another_version(settings: Settings) -> None:
    probes.grpc("the server", "accounts")

    settings.SITE_VERSION = OTHER_VERSION

    with pytest.raises(grpc.RpcError, match=REMEDY):
        probes.grpc("the server", "accounts")


def test_a_caller_without_a_version_cannot_call_an_operation(
    alice: User, server_version: str, caplog: pytest.LogCaptureFixture
) -> None:
    body = orjson.dumps({"content": "Refused."})

    with acting(token=tokens.issue(alice).token, address="192.0.2.7"):
        status = call_without_version("/tweets.Writes/post", body, caller_metadata())

    assert status is grpc.StatusCode.UNIMPLEMENTED
    assert not Tweet.objects.exists()
    assert list_problems(caplog, "grpc_services.servers") == [
        f"the gRPC server runs {server_version}, "
        f"but its caller of an internal method sends no version: {REMEDY}"
    ]


def test_a_caller_without_a_version_cannot_call_an_internal_rpc(alice: User) -> None:
    increment = TweetIncrement(user_id=alice.id, delta=1, idempotency_key="one")
    body = msgpack.encode({"increments": [increment]})

    status = call_without_version(f"/{apply_increments.name}", body)

    assert status is grpc.StatusCode.UNIMPLEMENTED
    assert User.objects.get(id=alice.id).num_tweets == 0


@pytest.mark.parametrize(
    "path",
    [
        "/user_service.User/GetUser",
        "/user_service.User/GetUsers",
        "/user_service.User/GetRelations",
        "/user_service.User/GetFollowers",
        "/user_service.User/GetFollowing",
        "/user_service.User/GetFollowerIds",
        "/tweet_service.Tweet/GetTweets",
        "/tweet_service.Tweet/GetAuthorTweets",
        "/tweet_service.Tweet/ListTweets",
        "/grpc.health.v1.Health/Check",
    ],
)
def test_a_public_read_needs_no_version(path: str) -> None:
    assert call_without_version(path) is grpc.StatusCode.OK


def test_the_public_write_needs_no_version(alice: User) -> None:
    body = pb.IncrementTweetsReq(user_id=str(alice.id), idempotency_key="one").SerializeToString()

    status = call_without_version("/user_service.User/IncrementTweets", body)

    assert status is grpc.StatusCode.OK
    assert User.objects.get(id=alice.id).num_tweets == 1
