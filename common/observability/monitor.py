"""A process's monitoring port: `/health`, `/ready` and `/metrics`.

`MONITOR_LISTEN` turns it on. A bare port number listens on loopback.
"""

import logging
import os
import shutil
import socket
import sys
import tempfile
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

import orjson
from django.conf import settings
from django.core.management.base import CommandError
from django.utils.module_loading import import_string

if TYPE_CHECKING:
    from prometheus_client import CollectorRegistry

ReadinessCheck = Callable[[], Mapping[str, bool]]

# The server polls only to notice a call of `shutdown`, and it ends with the process instead.
_SHUTDOWN_POLL_SECONDS = 24 * 3600

log = logging.getLogger(__name__)


def start(ready: ReadinessCheck, *collectors: str) -> str | None:
    """Serves the monitoring port from a thread, if `MONITOR_LISTEN` is set. Returns its URL.

    `ready` maps the name of each backend that this process needs to whether it is up. `collectors`
    are the dotted paths of Prometheus collectors, which measure at each scrape.
    """
    if not settings.MONITOR_LISTEN:
        return None
    from socketserver import TCPServer
    from wsgiref.simple_server import WSGIRequestHandler, make_server

    from prometheus_client.exposition import ThreadingWSGIServer, make_wsgi_app

    host, port = _parse_address(settings.MONITOR_LISTEN)

    class Server(ThreadingWSGIServer):
        address_family = socket.AF_INET6 if ":" in host else socket.AF_INET

        def server_bind(self) -> None:
            """Binds like WSGIServer, without a DNS lookup of this machine's name."""
            TCPServer.server_bind(self)
            self.server_name, self.server_port = host, self.server_address[1]
            self.setup_environ()

    class QuietHandler(WSGIRequestHandler):
        def log_message(self, format: str, *arguments: Any) -> None:
            pass

    registry = _registry()
    for path in collectors:
        registry.register(import_string(path)())
    application = partial(_handle_request, make_wsgi_app(registry), ready)
    try:
        server = make_server(host, port, application, Server, QuietHandler)
    except OSError as error:
        raise CommandError(
            f"MONITOR_LISTEN: can't listen on {settings.MONITOR_LISTEN} ({error.strerror})"
        ) from None
    serve = partial(server.serve_forever, poll_interval=_SHUTDOWN_POLL_SECONDS)
    threading.Thread(target=serve, name="monitor", daemon=True).start()
    url_host = f"[{host}]" if ":" in host else host
    url = f"http://{url_host}:{server.server_port}"
    log.info("health, readiness and metrics on %s", url)
    return url


@contextmanager
def share_metrics() -> Iterator[None]:
    """Makes the processes forked in the block write metrics to one folder, which `/metrics` reads.

    prometheus_client chooses its multiprocess mode when it is imported. If it is already imported,
    this has no effect, and each process keeps its own metrics.
    """
    if not settings.MONITOR_LISTEN or "prometheus_client" in sys.modules:
        yield
        return
    folder = tempfile.mkdtemp(prefix="microblog-metrics-")
    os.environ["PROMETHEUS_MULTIPROC_DIR"] = folder  # noqa: TID251 the library reads only this
    try:
        yield
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def forget_process(pid: int | None) -> None:
    """Drops the gauges of a process that has ended, such as its number of live connections."""
    if "PROMETHEUS_MULTIPROC_DIR" in os.environ:  # noqa: TID251 set by `share_metrics`
        from prometheus_client.multiprocess import mark_process_dead

        mark_process_dead(pid)  # type: ignore[no-untyped-call]


def _registry() -> CollectorRegistry:
    from prometheus_client import REGISTRY, CollectorRegistry
    from prometheus_client.multiprocess import MultiProcessCollector

    if "PROMETHEUS_MULTIPROC_DIR" not in os.environ:  # noqa: TID251 set by `share_metrics`
        return REGISTRY
    registry = CollectorRegistry()
    MultiProcessCollector(registry)  # type: ignore[no-untyped-call]
    return registry


def _handle_request(
    metrics: Callable[..., Iterable[bytes]],
    ready: ReadinessCheck,
    environ: dict[str, Any],
    start_response: Callable[..., Any],
) -> Iterable[bytes]:
    if environ["PATH_INFO"] == "/metrics":
        return metrics(environ, start_response)
    status, content = _report(environ["PATH_INFO"], ready)
    start_response(status, [("Content-Type", "application/json")])
    return [orjson.dumps(content)]


def _report(path: str, ready: ReadinessCheck) -> tuple[str, dict[str, Any]]:
    if path == "/health":
        return "200 OK", {"status": "ok"}
    if path != "/ready":
        return "404 Not Found", {"status": "not found"}
    backends = {name: "ok" if is_up else "down" for name, is_up in ready().items()}
    if "down" in backends.values():
        return "503 Service Unavailable", {"status": "down", "parts": backends}
    return "200 OK", {"status": "ok", "parts": backends}


def _parse_address(listen: str) -> tuple[str, int]:
    """Parses `HOST:PORT` or a bare port, which means loopback."""
    try:
        parts = urlsplit(f"//{'127.0.0.1:' * listen.isdigit()}{listen}")
        host, port = parts.hostname, parts.port
    except ValueError:
        host = port = None
    if host is None or port is None:
        raise CommandError(f"MONITOR_LISTEN: {listen!r} must be a port or HOST:PORT")
    return host, port
