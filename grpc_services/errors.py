"""Translates `common.errors` to gRPC status codes and back.

The status code encodes an error's class, and the status details contain its message. Its code,
fields and `retry_after` are JSON in the trailing metadata `error-bin`, which also distinguishes it
from errors of gRPC itself.
"""

import logging
from collections.abc import Iterable
from typing import Any, NamedTuple, NoReturn

import grpc
import orjson

from common import errors
from common.http.exceptions import to_service_error
from grpc_services import same_version

log = logging.getLogger(__name__)

_STATUS: dict[type[errors.ServiceError], grpc.StatusCode] = {
    errors.Malformed: grpc.StatusCode.INVALID_ARGUMENT,
    errors.Invalid: grpc.StatusCode.FAILED_PRECONDITION,
    errors.Unauthenticated: grpc.StatusCode.UNAUTHENTICATED,
    errors.Forbidden: grpc.StatusCode.PERMISSION_DENIED,
    errors.NotFound: grpc.StatusCode.NOT_FOUND,
    errors.Conflict: grpc.StatusCode.ALREADY_EXISTS,
    errors.TooMany: grpc.StatusCode.RESOURCE_EXHAUSTED,
    errors.Unavailable: grpc.StatusCode.UNAVAILABLE,
}
_ERRORS = {status: error for error, status in _STATUS.items()}
_BY_CODE = {error.code: error for error in _ERRORS.values()}

_TRAILER = "error-bin"

# The server is up but can't respond in time.
_OVERLOADED_CODES = {grpc.StatusCode.DEADLINE_EXCEEDED, grpc.StatusCode.RESOURCE_EXHAUSTED}

# We never cancel calls, so CANCELLED means that the server is shutting down.
DOWN_CODES = (grpc.StatusCode.UNAVAILABLE, grpc.StatusCode.CANCELLED)


class Status(NamedTuple):
    code: grpc.StatusCode
    details: str
    trailers: tuple[tuple[str, bytes], ...] = ()


def to_status(error: Exception, method: str) -> Status:
    """Converts an error to a gRPC status. Details of an unexpected error go to the log only."""
    error = to_service_error(error)
    if isinstance(error, errors.ServiceError):
        return Status(_STATUS[type(error)], error.message, ((_TRAILER, _encode(error)),))
    if isinstance(error, errors.OUTAGES):
        log.warning("%s: a dependency is down: %s", method, error)
        return Status(grpc.StatusCode.UNAVAILABLE, "a dependency is down")
    log.exception("%s failed", method, exc_info=error)
    return Status(grpc.StatusCode.INTERNAL, "something went wrong here")


def find_code(error: Exception) -> grpc.StatusCode:
    if isinstance(error, errors.ServiceError):
        return _STATUS[type(error)]
    return grpc.StatusCode.INTERNAL


def raise_translated(error: grpc.RpcError, service: str) -> NoReturn:
    """Raises the error of `common.errors` that the server raised."""
    status, details = error.code(), error.details()
    service_error = _decode(error.trailing_metadata() or (), details or status.name)
    if status in DOWN_CODES:
        raise errors.Unavailable.of_backend(f"{service} is down") from error
    if service_error:
        raise service_error from error
    if status in _OVERLOADED_CODES:
        raise errors.Unavailable.of_backend(f"{service} does not answer in time") from error
    if status is grpc.StatusCode.UNAUTHENTICATED:
        # the token of this process was refused, so the user can't fix it by signing in again
        log.error("%s refuses this process's token: compare GRPC_TOKEN_KEYS of both", service)
        raise errors.Unavailable.of_backend(f"{service} refuses this process's token") from error
    if status is grpc.StatusCode.UNIMPLEMENTED:
        log.error("%s: %s", service, _explain_unimplemented(details or ""))
        raise errors.Unavailable.of_backend(f"{service} refuses this process's calls") from error
    if error_class := _ERRORS.get(status):
        raise error_class(details or status.name) from error
    raise RuntimeError(f"{service} failed: {status.name} {details}") from error


def _explain_unimplemented(details: str) -> str:
    if details.endswith(same_version.REMEDY):
        return details
    return "the gRPC server lacks a method: check that it serves this service, in this version"


def _encode(error: errors.ServiceError) -> bytes:
    payload: dict[str, object] = {"code": error.code, "fields": error.fields}
    if isinstance(error, errors.TooMany):
        payload["retry_after"] = error.retry_after
    return orjson.dumps(payload)


def _decode(trailers: Iterable[Any], message: str) -> errors.ServiceError | None:
    """Returns the error in the trailers, or None if they have no error that we know."""
    for key, value in trailers:
        if key == _TRAILER:
            payload = orjson.loads(value)
            if error_class := _BY_CODE.get(payload.pop("code")):
                return error_class(message, **payload)
    return None
