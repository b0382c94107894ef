"""gRPC channels, which connect either over the network or to a servicer in this process.

The generated stub wraps the channel, so the same client and servicer work with both kinds. Both
serialize messages, so code that works in one process works between two.
"""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import cache, partial
from time import perf_counter
from typing import Any, NamedTuple, cast

import grpc
from django.conf import settings
from django.utils.module_loading import import_string

from common.observability import tracing
from common.observability.logs import REQUEST_ID_HEADER, request_id
from common.observability.metrics import rpc_calls
from grpc_services import credentials
from grpc_services.errors import DOWN_CODES, Status, find_code, to_status
from grpc_services.servers import (
    MAX_MEDIA_REQUEST_BYTES,
    MAX_RESPONSE_BYTES,
    RETRIED_METHODS,
    add_servicers,
    split_path,
)

_SERVICE_CONFIG = {
    # If a target has several addresses, calls survive the loss of a server.
    "loadBalancingConfig": [{"round_robin": {}}],
    "methodConfig": [
        {
            "name": RETRIED_METHODS,
            "retryPolicy": {
                "maxAttempts": 3,
                "initialBackoff": "0.05s",
                "maxBackoff": "0.5s",
                "backoffMultiplier": 3,
                "retryableStatusCodes": [code.name for code in DOWN_CODES],
            },
        }
    ],
}


_OPTIONS = [
    ("grpc.service_config", json.dumps(_SERVICE_CONFIG)),
    ("grpc.max_receive_message_length", MAX_RESPONSE_BYTES),
    ("grpc.max_send_message_length", MAX_MEDIA_REQUEST_BYTES),
    ("grpc.max_reconnect_backoff_ms", 2_000),
    ("grpc.dns_min_time_between_resolutions_ms", 5_000),  # 30,000 by default; pods come and go
]

type MethodHandler = grpc.RpcMethodHandler[Any, Any]


class Context(NamedTuple):
    """The subset of gRPC's context that our servicers use. They raise errors and never abort."""

    metadata: credentials.Metadata

    def invocation_metadata(self) -> credentials.Metadata:
        return self.metadata


def network_channel(service: str, *, target: str) -> grpc.Channel:
    options = [*_OPTIONS, *_list_keepalive_options()]
    tls = credentials.channel_credentials()
    if tls is None:
        return grpc.insecure_channel(target, options=options)
    return grpc.secure_channel(target, tls, options=options)


def _list_keepalive_options() -> list[tuple[str, int]]:
    """Configures pings, which detect a frozen or unreachable server so that calls avoid it."""
    if settings.GRPC_KEEPALIVE_SECONDS is None:
        return [("grpc.keepalive_time_ms", 30_000), ("grpc.keepalive_timeout_ms", 5_000)]
    milliseconds = round(settings.GRPC_KEEPALIVE_SECONDS * 1000)
    return [
        ("grpc.keepalive_time_ms", milliseconds),
        ("grpc.keepalive_timeout_ms", milliseconds),
        ("grpc.http2.ping_timeout_ms", milliseconds),  # a minute by default
        ("grpc.http2.max_pings_without_data", 0),  # by default, pings stop after two
    ]


class InProcessChannel:
    """Connects a stub directly to the servicers in this process.

    It acts as the server for the generated `add_…_to_server`, and as the channel for the generated
    stub.
    """

    def __init__(self, service: str) -> None:
        self.handlers: dict[str, MethodHandler] = {}  # by path
        add_servicers(service, self)

    def add_generic_rpc_handlers(self, handlers: Iterable[Any]) -> None:
        pass  # the same handlers come through add_registered_method_handlers

    def add_registered_method_handlers(
        self, service_name: str, handlers: Mapping[str, MethodHandler]
    ) -> None:
        self.handlers.update(
            {f"/{service_name}/{name}": handler for name, handler in handlers.items()}
        )

    def unary_unary(
        self,
        method: str,
        request_serializer: Callable[[Any], bytes],
        response_deserializer: Callable[[bytes], Any],
        _registered_method: bool = False,
    ) -> Callable[..., Any]:
        handler = self.handlers[method]
        respond, deserialize, serialize = (
            handler.unary_unary,
            handler.request_deserializer,
            handler.response_serializer,
        )
        assert respond is not None
        assert deserialize is not None
        assert serialize is not None

        def call(request: Any, timeout: float | None = None, metadata: Any = None) -> Any:
            received = deserialize(request_serializer(request))
            try:
                response = respond(received, Context(tuple(metadata or ())))  # type: ignore[arg-type]
            except Exception as error:
                raise InProcessError(to_status(error, method)) from error
            return response_deserializer(serialize(response))

        return call


class InProcessError(grpc.RpcError):
    def __init__(self, status: Status) -> None:
        super().__init__(status.details)
        self._status = status

    def code(self) -> grpc.StatusCode:
        return self._status.code

    def details(self) -> str:
        return self._status.details

    def trailing_metadata(self) -> Any:
        return self._status.trailers


@cache
def channel(service: str) -> grpc.Channel:
    """Returns the process's channel to the service. It is built on first use, after any fork."""
    options = {name.lower(): value for name, value in settings.GRPC_CHANNELS[service].items()}
    new_channel: grpc.Channel = import_string(options.pop("backend"))(service, **options)
    return (
        cast(grpc.Channel, _InstrumentedChannel(new_channel))
        if settings.INSTRUMENT_CALLS
        else new_channel
    )


def _tracing_metadata() -> list[tuple[str, str]]:
    """Returns the ids of the request and the trace that a call belongs to."""
    pairs = ((REQUEST_ID_HEADER, request_id()), (tracing.HEADER, tracing.traceparent()))
    return [(key, value) for key, value in pairs if value]


class _InstrumentedChannel:
    """A channel of either kind that measures its calls and propagates the trace context."""

    def __init__(self, channel: Any) -> None:
        self._channel = channel

    def __getattr__(self, name: str) -> Any:
        return getattr(self._channel, name)

    def unary_unary(self, path: str, *arguments: Any, **options: Any) -> Callable[..., Any]:
        send = self._channel.unary_unary(path, *arguments, **options)
        service, method = split_path(path)

        def call(
            request: Any, timeout: float | None = None, metadata: Any = None, invoke: Any = send
        ) -> Any:
            with measure_call(service, method):
                return invoke(
                    request, timeout=timeout, metadata=[*(metadata or ()), *_tracing_metadata()]
                )

        if hasattr(send, "with_call"):  # only a channel over the network has trailers
            vars(call)["with_call"] = partial(call, invoke=send.with_call)
        return call


@contextmanager
def measure_call(service: str, method: str) -> Iterator[None]:
    """Measures a call, over a channel or to a function of this process."""
    started, code = perf_counter(), grpc.StatusCode.OK
    try:
        with tracing.span(f"{service}/{method}", "client"):
            yield
    except grpc.RpcError as error:
        code = error.code()
        raise
    except Exception as error:
        code = find_code(error)
        raise
    finally:
        if settings.INSTRUMENT_CALLS:
            rpc_calls(service, method, code.name).observe(perf_counter() - started)
