"""Calls of operations in another process: one path for each, JSON both ways.

The paths are `/tweets.Reads/get_thread` and `/tweets.Writes/like`, so gRPC's own configuration
repeats reads when a server goes away, and metrics and traces name the operation.
"""

from typing import Any

import orjson
from django.conf import settings

from grpc_services.channels import channel
from grpc_services.clients import calls
from grpc_services.people import person_metadata


def is_elsewhere(service: str) -> bool:
    return "TARGET" in settings.GRPC_CHANNELS[service]


def call(
    service: str, kind: str, name: str, arguments: dict[str, Any], extra_seconds: float = 0.0
) -> bytes:
    method = channel(service).unary_unary(f"/{service}.{kind}/{name}", orjson.dumps, None)
    response: bytes = calls.call(
        method, arguments, service, person_metadata(), extra_seconds=extra_seconds
    )
    return response
