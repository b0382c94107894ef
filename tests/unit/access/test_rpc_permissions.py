"""Every RPC answers as `permission_table` says."""

from collections.abc import Iterator
from contextlib import ExitStack
from typing import Any

import grpc
import pytest
from google.protobuf import message_factory
from google.protobuf.descriptor import FieldDescriptor, MethodDescriptor

from grpc_services import credentials, same_version
from grpc_services.generated import (
    federation_service_pb2,
    media_service_pb2,
    moderation_service_pb2,
    notification_service_pb2,
    tweet_service_pb2,
    user_service_pb2,
)
from grpc_services.generated.federation_service_pb2_grpc import FederationStub
from grpc_services.generated.media_service_pb2_grpc import MediaStub
from grpc_services.generated.moderation_service_pb2_grpc import ModerationStub
from grpc_services.generated.notification_service_pb2_grpc import NotificationStub
from grpc_services.generated.tweet_service_pb2_grpc import TweetStub
from grpc_services.generated.user_service_pb2_grpc import UserStub
from grpc_services.servers import Server
from tests.support.factories import PASSWORD
from tests.unit.access import permission_table
from tests.unit.access.permission_table import ROLES
from tests.unit.access.test_permissions import Scenario

_FILES = {
    "accounts": user_service_pb2,
    "tweets": tweet_service_pb2,
    "notifications": notification_service_pb2,
    "media": media_service_pb2,
    "moderation": moderation_service_pb2,
    "federation": federation_service_pb2,
}
_STUBS = {
    "accounts": UserStub,
    "tweets": TweetStub,
    "notifications": NotificationStub,
    "media": MediaStub,
    "moderation": ModerationStub,
    "federation": FederationStub,
}
RPC = {
    name: dict(zip(ROLES, answers, strict=True))
    for name, *answers in (line.split() for line in permission_table.RPC.splitlines()[2:])
}


def rpcs() -> dict[str, tuple[str, MethodDescriptor]]:
    """Every method of every gRPC service, with the app that serves it."""
    return {
        f"{described.full_name}/{method.name}": (service, method)
        for service, file in _FILES.items()
        for described in file.DESCRIPTOR.services_by_name.values()
        for method in described.methods
    }


@pytest.mark.core
def test_every_rpc_has_a_row_and_every_row_exists() -> None:
    assert set(rpcs()) == set(RPC)


@pytest.fixture
def grpc_channels(transactional_db: None, settings: Any) -> Iterator[dict[str, grpc.Channel]]:
    """Channels to servers that require a token. Their threads see committed rows only."""
    settings.GRPC_TOKEN_KEYS = ["k" * 32]
    with ExitStack() as running:
        channels = {}
        for service in _FILES:
            server = Server(service, address="127.0.0.1:0")
            server.start()
            running.callback(server.stop)
            channel = grpc.insecure_channel(f"127.0.0.1:{server.port}")
            channels[service] = running.enter_context(channel)
        yield channels


@pytest.mark.core
def test_every_rpc_answers_as_the_table_says(grpc_channels: dict[str, grpc.Channel]) -> None:
    scenario = Scenario()
    found = {
        name: {
            role: _ask(grpc_channels[service], service, method, scenario, role) for role in ROLES
        }
        for name, (service, method) in rpcs().items()
    }
    assert found == RPC


def _ask(
    channel: grpc.Channel, service: str, method: MethodDescriptor, scenario: Scenario, role: str
) -> str:
    ids: dict[str, Any] = {
        "user_id": str(scenario.users[role].id if role in scenario.users else 1),
        "tweet_ids": [str(scenario.tweet.id)],
        "list_id": str(scenario.list.id),
        "idempotency_key": role,
    }
    ids |= {"viewer_id": ids["user_id"], "user_ids": [ids["user_id"]]}
    ids |= {"author_ids": ids["user_ids"]}
    ids["part"] = {"accounts": "following", "notifications": "push_devices"}.get(service, service)
    ids |= {"count_only": True, "password": PASSWORD}
    ids["increments"] = [{"user_id": ids["user_id"], "idempotency_key": role}]
    ids |= {"viewer_ids": ids["user_ids"], "kind": "like"}
    ids |= {"ids": [str(scenario.picture.id)], "owner_id": ids["user_id"], "purpose": "tweet"}
    if method.name == "RemoveTweets":  # later rows need the tweet
        ids["tweet_ids"] = ["1"]
    if method.name == "RemoveMedia":
        ids["ids"] = ["1"]
    if method.name == "KeepForHistory":
        ids |= {"ids": ["1"], "tweet_id": "1", "visibility": "public"}
    if method.name == "BanLinks":
        ids["action_id"] = "1"
    if method.name in ("SaveRemoteUser", "SetRemoteRelation", "MoveRemoteUser"):
        ids |= {
            "handle": "a@a.example",
            "url": "https://a.example/",
            "kind": "block",
            "target_id": "1",
        }
    if method.name in ("SaveRemoteTweet", "SaveRemoteTweets"):
        url = "https://a.example/1"
        post = {"user_id": int(ids["user_id"]), "uri": url, "url": url, "visibility": "public"}
        ids |= post | {"posts": [post | {"is_wanted": True}]}
    if method.name == "AttachRemoteImage":
        ids |= {"outcome": "stored", "media_id": str(scenario.picture.id)}
    if method.name == "ListCollection":
        ids["kind"] = "public"
    asked = method.input_type
    for field in asked.fields:
        if field.type == FieldDescriptor.TYPE_FIXED64 and field.is_repeated:
            ids[field.name] = list(map(int, ids.get(field.name, [])))
    request = message_factory.GetMessageClass(asked)(
        **{field: value for field, value in ids.items() if field in asked.fields_by_name}
    )
    metadata = same_version.metadata() + (() if role == "nobody" else credentials.metadata(service))
    call = getattr(_STUBS[service](channel), method.name)
    try:
        response = call(request, timeout=10, metadata=metadata)
    except grpc.RpcError as error:
        name = error.code().name
        return {"FAILED_PRECONDITION": "invalid", "PERMISSION_DENIED": "denied"}.get(name, name)
    return "found" if response.ByteSize() else "none"
