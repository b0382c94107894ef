"""One request to a server, to find out whether it answers."""

from contextlib import closing
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from urllib.parse import urlsplit

import grpc
from grpc_health.v1 import health_pb2, health_pb2_grpc


def answers(url: str) -> bool:
    """Whether a GET by plain HTTP succeeds. Cheap enough to poll: it loads no certificates."""
    parts = urlsplit(url)
    with closing(HTTPConnection(parts.netloc, timeout=5)) as connection:
        try:
            connection.request("GET", parts._replace(scheme="", netloc="").geturl())
            response = connection.getresponse()
            response.read()
        except (OSError, HTTPException):
            return False
    return HTTPStatus.OK <= response.status < HTTPStatus.MULTIPLE_CHOICES


def is_serving(address: str, service: str = "") -> bool:
    """Whether the gRPC server at `address` serves the protobuf service, by its health check."""
    with grpc.insecure_channel(address) as channel:
        try:
            answer = health_pb2_grpc.HealthStub(channel).Check(
                health_pb2.HealthCheckRequest(service=service), timeout=5
            )
        except grpc.RpcError:
            return False
    return bool(answer.status == health_pb2.HealthCheckResponse.SERVING)
