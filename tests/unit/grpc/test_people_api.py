"""Programs written against the released `people_api.proto` keep working."""

from typing import Any

import grpc
import orjson
import pytest
from google.protobuf import descriptor_pool

from accounts.auth.tokens import issue
from accounts.models import User
from common.errors import Malformed
from grpc_services.channels import channel
from grpc_services.clients import calls
from grpc_services.generated import people_api_pb2 as pb
from grpc_services.generated import people_api_pb2_grpc as people_api
from grpc_services.people import acting, caller_metadata
from grpc_services.servers import GRPC_SERVICE_NAMES, Server
from tests.support.factories import PASSWORD

SERVICES = ("accounts", "tweets", "feed", "search", "notifications")
RPCS = [
    f"{service.full_name}/{method.name}"
    for service in (
        descriptor_pool.Default().FindServiceByName(name)
        for names in GRPC_SERVICE_NAMES.values()
        for name in names
        if name.startswith("people_api.")
    )
    for method in service.methods
]

pytestmark = pytest.mark.usefixtures("transport", "empty_redis")


def ask(method: Any, request: Any) -> Any:
    json = calls.call(method, request, "people", caller_metadata()).json
    return orjson.loads(json) if json else None


@pytest.mark.core
def test_a_person_signs_up_posts_and_reads(bob: User) -> None:
    accounts = people_api.AccountsStub(channel("accounts"))
    tweets = people_api.TweetsStub(channel("tweets"))
    with acting(token=None, address="192.0.2.7"):
        request = pb.RegisterReq(email="d@example.com", username="dora", password=PASSWORD)
        session = ask(accounts.Register, request)
    with acting(token=session["token"], address="192.0.2.7"):
        assert ask(accounts.GetProfile, pb.GetProfileReq())["user"]["email"] == "d@example.com"
        followed = ask(accounts.Act, pb.ActOnUserReq(action="follow", name="bob"))
        assert followed["user"]["relation"]["following"]
        muted = ask(accounts.Act, pb.ActOnUserReq(action="mute", name="bob", duration=60))
        assert muted["user"]["relation"]["muted_until"]
        listed = ask(accounts.ListPeople, pb.ListUsersReq(list="following", of="dora"))
        assert [user["username"] for user in listed["users"]] == ["bob"]
        fields = pb.ProfileFields(items=[pb.ProfileField(name="pronouns", value="she")])
        profile = ask(accounts.UpdateProfile, pb.UpdateProfileReq(fields=fields))
        assert profile["user"]["fields"] == [{"name": "pronouns", "value": "she"}]

        tweet = ask(tweets.Post, pb.PostReq(content="The first #snow."))["tweet"]["id"]
        reply = ask(tweets.Post, pb.PostReq(content="More.", parent_id=tweet))["tweet"]
        assert reply["parent_id"] == tweet
        liked = ask(tweets.Act, pb.ActReq(action="like", tweet_id=tweet))
        assert liked["tweet"]["liked"]
        for asked, found in (
            (pb.ListReq(list="hashtag", of="snow"), [tweet]),
            (pb.ListReq(list="user", of="dora"), [reply["id"], tweet]),
            (pb.ListReq(list="liked"), [tweet]),
        ):
            assert [one["id"] for one in ask(tweets.List, asked)["tweets"]] == found
        assert ask(tweets.Delete, pb.DeleteReq(tweet_id=tweet)) == {"message": "tweet deleted"}
        with pytest.raises(Malformed, match="action: must be one of like, "):
            ask(tweets.Act, pb.ActReq(action="applaud", tweet_id=tweet))
        assert ask(accounts.EndSessions, pb.EndSessionsReq()) is None


@pytest.mark.parametrize("rpc", RPCS)
def test_every_rpc_is_answered_by_an_operation(alice: User, rpc: str) -> None:
    """An empty request is refused or answered, but is never an internal error."""
    service, _, method = rpc.partition("/")
    owner = next(owner for owner, names in GRPC_SERVICE_NAMES.items() if service in names)
    described = descriptor_pool.Default().FindServiceByName(service).methods_by_name[method]
    stub = getattr(people_api, f"{service.partition('.')[2]}Stub")(channel(owner))
    with acting(token=issue(alice).token, address="192.0.2.7"):
        request = getattr(pb, described.input_type.name)()
        code = grpc.StatusCode.OK
        try:
            getattr(stub, method)(request, timeout=10, metadata=caller_metadata())
        except grpc.RpcError as error:
            code = error.code()
    assert code not in (grpc.StatusCode.INTERNAL, grpc.StatusCode.UNIMPLEMENTED)


def test_every_rpc_refuses_callers_without_a_service_token(
    transactional_db: None, settings: Any
) -> None:
    settings.GRPC_TOKEN_KEYS = ["k" * 32]
    server = Server(*GRPC_SERVICE_NAMES, address="127.0.0.1:0")
    server.start()
    with grpc.insecure_channel(f"127.0.0.1:{server.port}") as connected:
        for rpc in [*RPCS, "tweets.Writes/post", "accounts.Reads/get_account"]:
            with pytest.raises(grpc.RpcError) as refused:
                connected.unary_unary(f"/{rpc}", None, None)(b"", timeout=10)
            assert refused.value.code() is grpc.StatusCode.UNAUTHENTICATED, rpc
    server.stop()
