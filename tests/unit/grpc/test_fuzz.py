"""For any bytes, a public method answers with an expected status and reveals no internals."""

from collections.abc import Iterator
from math import inf, nan
from typing import Any

import grpc
import pytest
from django.db import connection
from google.protobuf import descriptor_pool, message_factory
from google.protobuf.descriptor import FieldDescriptor, MethodDescriptor
from google.protobuf.message import DecodeError, Message
from hypothesis import given
from hypothesis import strategies as st

from accounts.models import User
from accounts.servicer import UserServicer
from grpc_services import same_version
from grpc_services.channels import PUBLIC_SERVICES
from grpc_services.clients.calls import MAX_IDS
from grpc_services.errors import to_status
from grpc_services.servers import Server
from tests.support.factories import FollowFactory, TweetFactory
from tests.support.rollback import rolled_back
from tweets.servicer import TweetServicer

pytestmark = pytest.mark.slow

METHODS: dict[str, tuple[str, MethodDescriptor]] = {
    f"{name}/{method.name}": (service, method)
    for service, name in PUBLIC_SERVICES.items()
    for method in descriptor_pool.Default().FindServiceByName(name).methods
}
SERVICERS = {"accounts": UserServicer(), "tweets": TweetServicer()}
# INTERNAL and UNKNOWN would be bugs of ours.
EXPECTED_STATUSES = {
    grpc.StatusCode.OK,
    grpc.StatusCode.INVALID_ARGUMENT,
    grpc.StatusCode.NOT_FOUND,
    grpc.StatusCode.FAILED_PRECONDITION,
}
INTERNALS = ("Traceback", "SELECT", "INSERT", "sqlite", "psycopg", "django", ".py", "accounts_user")
INTEGERS = {
    FieldDescriptor.TYPE_INT32: (-(2**31), 2**31 - 1),
    FieldDescriptor.TYPE_UINT32: (0, 2**32 - 1),
    FieldDescriptor.TYPE_INT64: (-(2**63), 2**63 - 1),
    FieldDescriptor.TYPE_SINT64: (-(2**63), 2**63 - 1),
    FieldDescriptor.TYPE_FIXED64: (0, 2**64 - 1),
    FieldDescriptor.TYPE_UINT64: (0, 2**64 - 1),
}

id_like = st.one_of(
    st.integers(-(2**70), 2**70).map(str),
    st.sampled_from(["", "0", "007", "+5", "1e3", "٣", "9223372036854775807", "9" * 19, "\x00"]),
    st.text(max_size=300),
)


def values(field: FieldDescriptor, known: dict[str, str]) -> st.SearchStrategy[Any]:
    """Any value of the field's type, sometimes one that exists."""
    kinds: dict[int, st.SearchStrategy[Any]] = {
        FieldDescriptor.TYPE_STRING: st.one_of(st.sampled_from(sorted(known.values())), id_like),
        **{
            kind: st.integers(lowest, highest) | st.integers(max(lowest, -3), 20)
            for kind, (lowest, highest) in INTEGERS.items()
        },
        FieldDescriptor.TYPE_BOOL: st.booleans(),
        FieldDescriptor.TYPE_BYTES: st.binary(max_size=200),
        FieldDescriptor.TYPE_DOUBLE: st.floats(),
    }
    one = kinds[field.type] if field.message_type is None else fields(field.message_type, known)
    if not field.is_repeated:
        return one
    return st.lists(one, max_size=5) | st.builds(lambda value: [value] * (MAX_IDS + 1), one)


def messages(described: Any, known: dict[str, str]) -> st.SearchStrategy[bytes]:
    made = message_factory.GetMessageClass(described)
    return fields(described, known).map(lambda v: made(**v).SerializeToString())


def fields(described: Any, known: dict[str, str]) -> st.SearchStrategy[dict[str, Any]]:
    optional = {field.name: values(field, known) for field in described.fields}
    return st.fixed_dictionaries({}, optional=optional)


@pytest.mark.parametrize("name", METHODS)
def test_any_message_gets_an_expected_status(db: None, name: str) -> None:
    _, method = METHODS[name]
    follow = FollowFactory.create()
    tweet = TweetFactory.create(user_id=follow.follower_id)
    known = {"user": str(follow.follower_id), "tweet": str(tweet.id), "name": "user-1"}

    @given(body=messages(method.input_type, known) | st.binary(max_size=200))
    def ask(body: bytes) -> None:
        status, details = answer(name, body)
        assert status in EXPECTED_STATUSES, details
        assert not any(word in details for word in INTERNALS), details
        assert connection.is_usable()

    ask()


EXTREMES: dict[int, tuple[object, ...]] = {
    **INTEGERS,
    FieldDescriptor.TYPE_DOUBLE: (-inf, inf, nan),
    FieldDescriptor.TYPE_STRING: ("9" * 19, "a\x00"),  # above all ids; refused by PostgreSQL
}


def test_an_extreme_value_in_any_field_is_no_internal_error(alice: User) -> None:
    """Generated messages are too rarely valid in all fields but one."""
    usual = {
        **dict.fromkeys(INTEGERS, alice.id),
        FieldDescriptor.TYPE_INT32: 1,
        FieldDescriptor.TYPE_UINT32: 1,
        FieldDescriptor.TYPE_STRING: str(alice.id),
        "delta": 1,
        "tweeted_on": "",
    }
    TweetFactory.create(id=alice.id, user_id=alice.id)  # so the usual id names a tweet, too

    failed = [f"{name}: {request}" for name in METHODS for request in find_failing(name, usual)]

    assert not failed, "\n".join(failed)


def find_failing(name: str, usual: dict[Any, object]) -> Iterator[dict[str, object]]:
    described = METHODS[name][1].input_type
    for request in with_one_extreme(described, usual):
        body = message_factory.GetMessageClass(described)(**request).SerializeToString()
        with rolled_back():  # each request finds the same rows
            status, _ = answer(name, body)
        if status not in EXPECTED_STATUSES:
            yield request


def with_one_extreme(described: Any, usual: dict[Any, object]) -> Iterator[dict[str, object]]:
    """One message for each extreme value of each field, at any depth.

    The fields beside it have the value that `usual` gives for their name, or else for their type.
    """
    others = {
        field.name: shaped(field, usual.get(field.name, usual[field.type]))
        for field in described.fields
        if field.type in usual
    }
    for field in described.fields:
        nested = field.message_type
        for value in with_one_extreme(nested, usual) if nested else EXTREMES.get(field.type, ()):
            yield others | {field.name: shaped(field, value)}


def shaped(field: FieldDescriptor, value: object) -> object:
    return [value] if field.is_repeated else value


def answer(name: str, body: bytes) -> tuple[grpc.StatusCode, str]:
    service, method = METHODS[name]
    try:
        request = message_factory.GetMessageClass(method.input_type).FromString(body)
    except DecodeError:  # see the next test
        return grpc.StatusCode.INVALID_ARGUMENT, ""
    try:
        getattr(SERVICERS[service], method.name)(request, context=None).SerializeToString()
    except Exception as error:
        return to_status(error, name)[:2]
    return grpc.StatusCode.OK, ""


@pytest.mark.parametrize("service", PUBLIC_SERVICES)
@pytest.mark.parametrize("body", [b"\xff", b"\x0a\x7f", b"\x0a\x01\xff"], ids=repr)
def test_bytes_that_are_not_a_message_are_an_invalid_argument(
    transactional_db: None, service: str, body: bytes
) -> None:
    server = Server(service, address="127.0.0.1:0")
    server.start()
    with grpc.insecure_channel(f"127.0.0.1:{server.port}") as channel:
        for of, method in METHODS.values():
            message = message_factory.GetMessageClass(method.input_type)
            if of == service and not is_message(message, body):
                path = f"/{method.containing_service.full_name}/{method.name}"
                with pytest.raises(grpc.RpcError) as refused:
                    channel.unary_unary(path, None, None)(
                        body, timeout=10, metadata=same_version.metadata()
                    )
                assert refused.value.code() is grpc.StatusCode.INVALID_ARGUMENT, path
    server.stop()


def is_message(kind: type[Message], body: bytes) -> bool:
    """A field that the message lacks may have any value."""
    try:
        kind.FromString(body)
    except DecodeError:
        return False
    return True
