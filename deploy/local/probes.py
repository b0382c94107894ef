"""Checks with a single request whether a server responds."""

from contextlib import closing
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlsplit

import grpc
from grpc_health.v1 import health_pb2, health_pb2_grpc


def responds(url: str) -> bool:
    """Returns whether a plain HTTP GET succeeds. It loads no certificates, so polling is cheap."""
    parts = urlsplit(url)
    with closing(HTTPConnection(parts.netloc, timeout=5)) as connection:
        try:
            connection.request("GET", parts._replace(scheme="", netloc="").geturl())
            response = connection.getresponse()
            response.read()
        except OSError, HTTPException:
            return False
    return HTTPStatus.OK <= response.status < HTTPStatus.MULTIPLE_CHOICES


def is_serving(address: str, service: str = "") -> bool:
    """Returns whether the health check at `address` reports the gRPC service as serving."""
    with grpc.insecure_channel(address) as channel:
        try:
            response = health_pb2_grpc.HealthStub(channel).Check(
                health_pb2.HealthCheckRequest(service=service), timeout=5
            )
        except grpc.RpcError:
            return False
    return bool(response.status == health_pb2.HealthCheckResponse.SERVING)
