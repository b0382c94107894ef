"""Web servers on the loopback interface, which simulate external sites."""

import ssl
import threading
from collections.abc import Callable, Mapping
from contextlib import suppress
from email.message import Message
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, NamedTuple

from tests.support.servers.certificates import Authority


class Received(NamedTuple):
    path: str
    headers: Message
    body: bytes


class Exchange(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: Site

    def do_GET(self) -> None:
        self.body = body = self.rfile.read(length := int(self.headers.get("Content-Length", 0)))
        if len(body) < length:
            raise ConnectionError("the client has left")
        self.server.received.append(Received(self.path, self.headers, body))
        self.server.routes.get(self.path, self.server.otherwise)(self)

    do_POST = do_GET

    def log_message(self, *args: Any) -> None:
        pass


Route = Callable[[Exchange], None]


def respond(status: int, body: bytes = b"", headers: Mapping[str, str] | None = None) -> Route:
    def route(exchange: Exchange) -> None:
        exchange.send_response(status)
        for name, value in {"Content-Length": str(len(body)), **(headers or {})}.items():
            exchange.send_header(name, value)
        exchange.end_headers()
        exchange.wfile.write(body)

    return route


def hang(exchange: Exchange) -> None:
    exchange.server.closing.wait()


def repeat(beginning: bytes, chunk: bytes, *, pause: float = 0.0) -> Route:
    """Returns a route that sends the raw beginning, and then repeats the chunk forever."""

    def route(exchange: Exchange) -> None:
        exchange.wfile.write(beginning)
        while not exchange.server.closing.wait(pause):
            exchange.wfile.write(chunk)

    return route


class Site(ThreadingHTTPServer):
    """A web server that records its requests. It uses HTTPS if given a certificate authority."""

    request_queue_size = 256

    def __init__(self, authority: Authority | None = None, ip: str = "127.0.0.1") -> None:
        super().__init__((ip, 0), Exchange)
        self.url = f"{'https' if authority else 'http'}://{ip}:{self.server_port}"
        self.routes: dict[str, Route] = {}
        self.otherwise = respond(201)  # handles the paths that are not in `routes`
        self.received: list[Received] = []
        self.num_connections = 0
        self.closing = threading.Event()
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER) if authority else None
        if self._tls:
            self._tls.load_cert_chain(*authority.issue("site", ip=ip))

    def is_at(self, ip: str, port: int) -> bool:
        """Serves as a connection guard that allows only this site."""
        return (ip, port) == self.server_address

    def finish_request(self, request: Any, client_address: Any) -> None:
        self.num_connections += 1
        with (
            suppress(OSError),  # the client has disconnected
            self._tls.wrap_socket(request, server_side=True)
            if self._tls
            else request as connection,
        ):
            super().finish_request(connection, client_address)

    def __enter__(self) -> Site:
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.closing.set()
        self.shutdown()
        self.server_close()
