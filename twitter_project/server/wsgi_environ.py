"""Translates an ASGI scope into a WSGI environment."""

import sys
from functools import lru_cache
from typing import Any

from common.http.streaming import HAS_EVENT_LOOP
from twitter_project.server.interfaces import Scope

_CONSTANT_ENVIRON = {
    "SCRIPT_NAME": "",
    "wsgi.errors": sys.stderr,
    "wsgi.input_terminated": True,
    "wsgi.multiprocess": False,
    "wsgi.multithread": True,
    "wsgi.run_once": False,
    "wsgi.version": (1, 0),
    HAS_EVENT_LOOP: True,
}


def make_environ(scope: Scope, body: Any) -> dict[str, Any]:
    """Builds the WSGI environment as granian does.

    Repeated Cookie headers are joined. For any other repeated header, the last value wins.
    """
    server, client = scope.get("server") or ("", 0), scope.get("client") or ("", 0)
    environ: dict[str, Any] = {
        **_CONSTANT_ENVIRON,
        "REQUEST_METHOD": scope.get("method", "GET"),
        "PATH_INFO": scope["path"].encode().decode("latin-1"),
        "QUERY_STRING": scope["query_string"].decode("latin-1"),
        "SERVER_PROTOCOL": f"HTTP/{scope['http_version']}",
        "SERVER_NAME": server[0],
        "SERVER_PORT": str(server[1]),
        "REMOTE_ADDR": client[0],
        "wsgi.url_scheme": scope["scheme"].replace("ws", "http", 1),
        "wsgi.input": body,
    }
    for name, raw_value in scope["headers"]:
        key, value = _make_key(name), raw_value.decode("latin-1")
        environ[key] = f"{environ[key]};{value}" if name == b"cookie" and key in environ else value
    return environ


@lru_cache(maxsize=128)
def _make_key(header: bytes) -> str:
    key = header.decode("latin-1").upper().replace("-", "_")
    return key if header in (b"content-type", b"content-length") else f"HTTP_{key}"
