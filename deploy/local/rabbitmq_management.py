"""Requests to the management API of a RabbitMQ server."""

import ssl
from typing import Any
from urllib.parse import unquote, urlsplit

import httpx
import pika

_PORT_OFFSET = 10_000  # the management port minus the AMQP port
# The requests do not use TLS. Without this context, httpx would load all CA certificates for each
# request.
_EMPTY_SSL_CONTEXT = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)


def call_management_api(
    amqp_url: str, method: str, path: str, body: object = None, *, timeout: float = 60
) -> Any:
    """Calls the API, and returns the response's JSON or None. Raises `httpx.HTTPError`.

    Deleting something that is missing is not an error.
    """
    server, login = pika.URLParameters(amqp_url), urlsplit(amqp_url)
    response = httpx.request(
        method,
        f"http://{server.host}:{server.port + _PORT_OFFSET}/api/{path}",
        json=body,
        auth=(unquote(login.username or "guest"), unquote(login.password or "guest")),
        timeout=timeout,
        trust_env=False,
        verify=_EMPTY_SSL_CONTEXT,
    )
    if (method, response.status_code) == ("DELETE", httpx.codes.NOT_FOUND):
        return None
    response.raise_for_status()
    return response.json() if response.content else None
