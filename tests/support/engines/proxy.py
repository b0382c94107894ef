"""A browser's only way to the network: an HTTP proxy on loopback that reaches one site.

Firefox calls home in spite of its settings. WebKit's driver has no console log, so the proxy also
adds a script to each page that reports the page's errors.
"""

import re
import selectors
import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlsplit

from deploy.local.ports import LOOPBACK

# Takes a response's content type and body, and returns the body that the browser gets.
Rewrite = Callable[[str, bytes], bytes]

# These paths are on the site's origin, so that its Content-Security-Policy allows them.
_PRELUDE_PATH = "/test-proxy/prelude.js"
_PROBLEM_PATH = "/test-proxy/problem"
_PRELUDE_TAG = f'<script src="{_PRELUDE_PATH}"></script>'.encode()
_REPORTING_SCRIPT = Path(__file__).with_name("reporting.js").read_text()
_DROPPED_REQUEST_HEADERS = ("accept-encoding", "connection", "proxy-connection")
_DROPPED_RESPONSE_HEADERS = ("connection", "content-length", "transfer-encoding")
_MAX_HOLD_SECONDS = 60


class Proxy(ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self, site: str, *, prelude: str, rewrite: Rewrite) -> None:
        super().__init__((LOOPBACK, 0), _Handler)
        self.site = urlsplit(site)
        self.prelude = f"{_REPORTING_SCRIPT}\n{prelude}".encode()
        self.rewrite = rewrite
        self.problems: list[str] = []
        self.holds: dict[str, threading.Event] = {}

    @contextmanager
    def running(self) -> Iterator[Proxy]:
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        with self:
            try:
                yield self
            finally:
                self.shutdown()

    @contextmanager
    def holding(self, path: str) -> Iterator[None]:
        """Delays the requests for this path until the block ends, as a slow network does."""
        self.holds[path] = threading.Event()
        try:
            yield
        finally:
            self.holds.pop(path).set()


class _Handler(BaseHTTPRequestHandler):
    server: Proxy

    def handle(self) -> None:
        with suppress(OSError, HTTPException):  # the browser left the page, or the site is down
            super().handle()

    def log_message(self, *_: object) -> None:
        pass

    def do_CONNECT(self) -> None:
        """Opens a tunnel, which Firefox uses for a WebSocket."""
        if self.path != self.server.site.netloc:
            self._refuse()
            return
        with self._connect() as upstream:
            self.send_response(HTTPStatus.OK)
            self.end_headers()
            _relay(self.connection, upstream)

    def do_GET(self) -> None:
        url = urlsplit(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        target = url._replace(scheme="", netloc="").geturl()
        if url.netloc != self.server.site.netloc:
            self._refuse()
        elif url.path == _PRELUDE_PATH:
            self._respond(self.server.prelude)
        elif url.path == _PROBLEM_PATH:
            self.server.problems.append(body.decode())
            self._respond(b"")
        elif "Upgrade" in self.headers:
            self._upgrade(target)
        else:
            if hold := self.server.holds.get(url.path):
                hold.wait(_MAX_HOLD_SECONDS)
            self._forward(target, body)

    do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = do_GET

    def _upgrade(self, target: str) -> None:
        """Passes on a WebSocket that WebKit opens without a tunnel."""
        headers = [f"{name}: {value}" for name, value in self.headers.items()]
        with self._connect() as upstream:
            upstream.sendall("\r\n".join([f"GET {target} HTTP/1.1", *headers, "", ""]).encode())
            _relay(self.connection, upstream)

    def _connect(self) -> socket.socket:
        return socket.create_connection((self.server.site.hostname, self.server.site.port or 80))

    def _forward(self, target: str, body: bytes) -> None:
        headers = {
            name: value
            for name, value in self.headers.items()
            if name.lower() not in _DROPPED_REQUEST_HEADERS
        }
        with closing(HTTPConnection(self.server.site.netloc)) as connection:
            connection.request(self.command, target, body or None, headers)
            response = connection.getresponse()
            content_type = response.headers.get_content_type()
            content = self.server.rewrite(content_type, response.read())
        if content_type == "text/html":
            content = re.sub(rb"(?<=<head>)", _PRELUDE_TAG, content, count=1)

        self.send_response_only(response.status)
        for name, value in response.getheaders():
            if name.lower() not in _DROPPED_RESPONSE_HEADERS:
                self.send_header(name, value)
        self._finish(content)

    def _refuse(self) -> None:
        self.send_error(HTTPStatus.FORBIDDEN, "This proxy reaches only the site under test")

    def _respond(self, script: bytes) -> None:
        self.send_response_only(HTTPStatus.OK)
        self.send_header("Content-Type", "text/javascript")
        self._finish(script)

    def _finish(self, content: bytes) -> None:
        self.send_header("Content-Length", str(len(content)))
        self.send_header("Connection", "close")
        self.end_headers()
        self.wfile.write(content)


def _relay(first: socket.socket, second: socket.socket) -> None:
    """Copies bytes in both directions, until either side closes."""
    with selectors.DefaultSelector() as selector:
        selector.register(first, selectors.EVENT_READ, second)
        selector.register(second, selectors.EVENT_READ, first)
        while True:
            for key, _ in selector.select():
                source = first if key.fileobj is first else second
                if not (data := source.recv(65536)):
                    return
                key.data.sendall(data)
