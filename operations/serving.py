"""Serves a service's operations over gRPC, at the paths that `operations.remote` calls."""

from functools import partial
from typing import Any

import grpc
import orjson
from google.protobuf.message import DecodeError

from grpc_services.people import collect_verdicts
from operations.declaring import Json, Operation, operations_of
from operations.remote import VERDICT_KEY, dump_verdict


def add_operations(service: str, server: Any) -> None:
    """Registers the service's operations with a gRPC server."""
    for kind in ("Reads", "Writes"):
        handlers = {
            operation.name: _make_handler(operation)
            for operation in operations_of(service)
            if operation.kind == kind
        }
        server.add_generic_rpc_handlers(
            (grpc.method_handlers_generic_handler(f"{service}.{kind}", handlers),)
        )


def _respond(operation: Operation[Any, Any], arguments: Json, context: Any) -> bytes:
    """Returns the JSON of the response to a gRPC call. It is empty for a 204."""
    metadata = dict(context.invocation_metadata())
    with collect_verdicts() as verdicts:
        try:
            body = operation.respond(metadata, arguments)
        finally:
            if verdicts and VERDICT_KEY in metadata:
                context.set_trailing_metadata([(VERDICT_KEY, dump_verdict(verdicts[0]))])
    if body is None:
        return b""
    return bytes(body) if isinstance(body, bytes) else orjson.dumps(body)


def _make_handler(operation: Operation[Any, Any]) -> grpc.RpcMethodHandler[Any, Any]:
    return grpc.unary_unary_rpc_method_handler(partial(_respond, operation), _read_arguments)


def _read_arguments(body: bytes) -> Json:
    try:
        arguments = orjson.loads(body)
    except orjson.JSONDecodeError as error:
        raise DecodeError from error
    if not isinstance(arguments, dict):
        raise DecodeError
    return arguments
