import os
import socket
from typing import Any

from django.conf import settings
from django.contrib.staticfiles.management.commands.runserver import Command as Runserver
from django.core.management.base import CommandError

from common.command_options import MAX_PORT, has_port
from common.database.version_check import WrongVersion
from twitter_project.management.commands.serve import prepare, require_free_port
from twitter_project.server import asgi_server
from twitter_project.server.asgi_handler import Handler

_THREADS = 4


class Server:
    """Replaces Django's `WSGIServer`. It runs in this process, where a debugger works."""

    def __init__(self, address: tuple[str, int], *_: Any, ipv6: bool = False) -> None:
        # This is only a check: if the port is in use, it raises an error that suggests another.
        require_free_port(*address[:2])
        family = socket.AF_INET6 if ipv6 else socket.AF_INET
        self.socket = socket.create_server(address[:2], family=family)
        self.server_port = self.socket.getsockname()[1]

    def set_app(self, application: Any) -> None:
        self._application = Handler(application, _THREADS)

    def serve_forever(self) -> None:
        asgi_server.run(self._application, [self.socket])


class Command(Runserver):
    help = (
        "Serves on a developer's machine and reloads edited code. It first migrates the embedded "
        "database, and writes the demo data if the database has never had an account. "
        "A members-only site gets no demo data."
    )

    server_cls = Server  # type: ignore[assignment]

    def handle(self, *args: Any, **options: Any) -> None:
        address: str = options["addrport"] or ""
        port = address.rpartition(":")[2]
        if port.isdecimal() and not has_port(f":{port}"):
            raise CommandError(f"{address}: a port is a number from 0 to {MAX_PORT}")
        super().handle(*args, **options)

    def inner_run(self, *args: Any, **options: Any) -> None:
        """Prepares the database and serves. It runs in a child process, after each reload."""
        host, port = self.addr, self.port  # type: ignore[attr-defined]  # set by Django's handle()
        try:
            prepare(host, port, migrate=settings.EMBEDDED_DATABASE, seed=None)
        except (CommandError, WrongVersion) as error:
            self.stderr.write(f"CommandError: {error}")
            os._exit(1)  # as Django does, because an exception would end only this thread
        super().inner_run(*args, **options)

    def on_bind(self, server_port: int) -> None:
        if settings.SITE_URL.endswith(":0"):  # the kernel has chosen the port
            settings.SITE_URL = f"{settings.SITE_URL.removesuffix(':0')}:{server_port}"
        super().on_bind(server_port)
