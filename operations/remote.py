"""Calls of operations in another process: one path for each, JSON both ways.

The paths are `/tweets.Reads/get_thread` and `/tweets.Writes/like`, so gRPC's own configuration
repeats reads when a server goes away, and metrics and traces name the operation.
"""

from typing import TYPE_CHECKING, Any

import grpc
import orjson
from django.conf import settings
from google.protobuf.message import DecodeError

from grpc_services.channels import channel
from grpc_services.clients import calls
from grpc_services.people import person_metadata

if TYPE_CHECKING:
    from operations.declaring import Operation


def is_elsewhere(service: str) -> bool:
    return "TARGET" in settings.GRPC_CHANNELS[service]


def call(
    service: str, kind: str, name: str, arguments: dict[str, Any], extra_seconds: float = 0.0
) -> bytes:
    method = channel(service).unary_unary(f"/{service}.{kind}/{name}", orjson.dumps, None)
    answered: bytes = calls.call(
        method, arguments, service, person_metadata(), extra_seconds=extra_seconds
    )
    return answered


def add_operations(service: str, server: Any) -> None:
    """Registers the service's operations with a gRPC server."""
    from operations.declaring import operations_of

    for kind in ("Reads", "Writes"):
        handlers = {one.name: _handler(one) for one in operations_of(service) if one.kind == kind}
        server.add_generic_rpc_handlers(
            (grpc.method_handlers_generic_handler(f"{service}.{kind}", handlers),)
        )


def _handler(operation: "Operation[Any]") -> "grpc.RpcMethodHandler[Any, Any]":
    def respond(arguments: dict[str, Any], context: Any) -> bytes:
        shown = operation.answer(dict(context.invocation_metadata()), arguments)
        if shown is None:
            return b""
        return shown if isinstance(shown, bytes) else orjson.dumps(shown)

    return grpc.unary_unary_rpc_method_handler(respond, _read)


def _read(body: bytes) -> dict[str, Any]:
    try:
        arguments = orjson.loads(body)
    except orjson.JSONDecodeError as error:
        raise DecodeError from error
    if not isinstance(arguments, dict):
        raise DecodeError
    return arguments
