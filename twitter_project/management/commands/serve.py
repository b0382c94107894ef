import argparse
import logging
import shlex
import socket
import sys
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import Any

from django.conf import settings
from django.core.management import call_command
from django.core.management.base import BaseCommand, CommandError
from django.db import Error, connections
from django.utils.module_loading import import_string

from accounts.demo import find_logins
from accounts.models import User
from common import command_options as types
from common import lifecycle, systemd
from common.addresses import is_loopback
from common.database.version_check import check_databases, require_migrations
from common.errors import OUTAGES
from common.limits.workers import MAX_WORKERS
from common.observability import monitor
from common.site.members_only import check_mark_at_start
from twitter_project import startup
from upkeep import data_lock, embedded_database, lost_data, machine
from upkeep.program import PROGRAM

log = logging.getLogger(__name__)


def _has_embedded_parts() -> bool:
    return bool(settings.BACKGROUND_THREADS) or not settings.REDIS_URL


class Command(BaseCommand):
    help = (
        "Serves HTTP until SIGTERM or Ctrl-C. It first migrates the embedded database, and writes "
        "the demo data if the database has never had an account. Any other database needs "
        "--migrate and --seed for this. A members-only site gets no demo data without --seed."
    )

    # Whether this port also serves live updates. That needs ASGI, which is slightly slower.
    keeps_connections = _has_embedded_parts()

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument(
            "--host", default="127.0.0.1", help="the address or name to listen on (127.0.0.1)"
        )
        parser.add_argument(
            "--port",
            type=types.port,
            default=settings.PORT,
            help="the port to listen on (PORT, or 8000)",
        )
        parser.add_argument(
            "--workers",
            type=types.count,
            help="web processes (1; for `serve`, WEB_WORKERS if the machine can carry so many)",
        )
        parser.add_argument("--threads", type=types.count, default=4, help="threads of each (4)")
        parser.add_argument(
            "--drain",
            type=types.seconds,
            default=0.0,
            metavar="SECONDS",
            help="after SIGTERM, how long /ready says 503 before the server stops (0)",
        )
        parser.add_argument(
            "--migrate",
            action=argparse.BooleanOptionalAction,
            default=settings.EMBEDDED_DATABASE,
            help="migrate first",
        )
        parser.add_argument(
            "--seed",
            action=argparse.BooleanOptionalAction,
            help="write the demo data once, even beside other accounts",
        )

    def execute(self, *args: Any, **options: Any) -> str | None:
        options["workers"] = options["workers"] or _choose_workers()
        if self._uses_embedded_server() and options["workers"] == 1:
            return super().execute(*args, **options)
        with monitor.share_metrics():  # before the system checks import everything
            return super().execute(*args, **options)

    def handle(self, *args: Any, **options: Any) -> None:
        # This module imports the metrics, which must not happen before `share_metrics`.
        from twitter_project.server import request_bodies

        host, port = _resolve(options["host"]), options["port"]
        _check_workers(options["workers"])
        port = require_free_port(host, port)  # before migrating and seeding
        url = prepare(host, port, migrate=options["migrate"], seed=options["seed"])
        greeting = format_greeting(url, with_demo=_should_seed(options["seed"]))
        connections.close_all()  # before any fork
        request_bodies.leave_one_free(options["threads"], for_files_too=not self.keeps_connections)

        announce = partial(self._announce, greeting)
        collectors = settings.SHARED_COLLECTORS if settings.BACKGROUND_THREADS else []
        start_monitor = partial(monitor.start, _ready, *collectors)

        # Each mode imports only its own server.
        if self._uses_embedded_server():
            from twitter_project.server import single_process

            def serve(index: int, on_listening: Callable[[], None]) -> None:
                startup.become_worker(index, options["workers"])
                with _bind(host, port, is_shared=options["workers"] > 1) as listener:
                    server = single_process.load(options["threads"], options["drain"])
                    if index == 0:
                        start_monitor()  # its collectors use the embedded parts, which exist now
                    listener.listen()
                    on_listening()
                    server.run([listener])

            if options["workers"] == 1:
                serve(0, announce)
            else:
                from twitter_project.server.supervisor import Supervisor

                Supervisor(serve, options["workers"]).run(announce, drain_seconds=options["drain"])
        else:
            from twitter_project.server import worker_processes

            start_monitor()
            worker_processes.serve(
                host,
                port,
                workers=options["workers"],
                threads=options["threads"],
                drain_seconds=options["drain"],
                keeps_connections=self.keeps_connections,
                announce=announce,
            )

    def _uses_embedded_server(self) -> bool:
        return self.keeps_connections and _has_embedded_parts()

    def _announce(self, greeting: str) -> None:
        self.stdout.write(greeting)
        self.stdout.flush()
        systemd.notify_ready()


def _choose_workers() -> int:
    """`.env` may come from the backup of a larger server, so the machine limits WEB_WORKERS."""
    wanted_count: int = settings.WEB_WORKERS
    this_machine = machine.measure()
    if wanted_count <= this_machine.workers:
        return wanted_count
    log.warning(
        "WEB_WORKERS is %d, but with %s the site starts only %d",
        wanted_count, this_machine, this_machine.workers,
    )  # fmt: skip
    return this_machine.workers


def _check_workers(count: int) -> None:
    if count == 1 or not _has_embedded_parts():
        return
    if settings.EMBEDDED_DATABASE or not settings.REDIS_URL:
        raise CommandError(
            "several workers need PostgreSQL and Redis: set DATABASE_URL and REDIS_URL, "
            "or use --workers 1"
        )
    if count > MAX_WORKERS:
        raise CommandError(f"--workers: must be at most {MAX_WORKERS} without RABBITMQ_URL")


def format_greeting(url: str, *, with_demo: bool) -> str:
    """Returns the text that a server prints once it listens, with the demo log-ins that work."""
    lines = [f"Serving on {url} (the API: {url}/docs). Ctrl-C stops."]
    if settings.EMBEDDED_DATABASE:
        lines.append(f"The data is in {settings.DATA_DIR.resolve()}")
    if with_demo and find_logins(["alice"]):
        other_names = " and ".join(find_logins(["bob", "carol"]))
        others_note = f"; {other_names} too" if other_names else ""
        lines += [
            f"Log in as alice: e-mail alice@example.com, password password{others_note}.",
            "Try this line:",
            f"  curl -s {url}/users/login -H 'Content-Type: application/json' "
            """-d '{"email": "alice@example.com", "password": "password"}'""",
        ]
    if _lacks_superuser():
        program = PROGRAM if PROGRAM != "manage.py" else f"{shlex.quote(sys.executable)} {PROGRAM}"
        lines += [
            "The site has no administrator yet. Create one, with the same variables as here:",
            f"  {program} createsuperuser",
        ]
    return "\n".join(lines)


def _lacks_superuser() -> bool:
    try:
        return not User.objects.filter(is_staff=True, is_superuser=True).exists()
    except Error:  # a server also starts while its database is down
        return False


def prepare(host: str, port: int | str, *, migrate: bool, seed: bool | None) -> str:
    """Prepares the databases for a server on this host and port. Returns its URL.

    With `seed=None` it seeds only an embedded database that has never had an account.
    """
    location = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
    url, is_public = f"http://{location}", not is_loopback(location)
    settings.SITE_URL = settings.SITE_URL or url
    data_lock.lock_shared()
    if settings.EMBEDDED_DATABASE:
        embedded_database.claim(url)
    if migrate:
        lost_data.refuse_if_lost()
        call_command("migrate_databases", verbosity=0)
    else:
        with suppress(*OUTAGES):  # such a server also starts while its database is down
            lost_data.refuse_if_lost()
    connections.close_all()
    require_migrations()
    check_databases()
    import_string(settings.FEDERATION_START_CHECK)()
    check_mark_at_start()
    if _should_seed(seed):
        embedded_database.seed(is_public=is_public, if_new=not seed)
    if is_public:
        from upkeep.seeding import demo  # must be imported after `share_metrics`

        demo.refuse_known_admin()
    connections.close_all()
    return url


def _should_seed(option: bool | None) -> bool:
    """Gives a members-only site the demo only on request, because its passwords are public."""
    return (
        bool(settings.EMBEDDED_DATABASE and not settings.MEMBERS_ONLY) if option is None else option
    )


def _ready() -> dict[str, bool]:
    from upkeep import probes  # must be imported after `share_metrics`

    return {**probes.run_probes(probes.databases()), "server": not lifecycle.is_stopping()}


def _resolve(host: str) -> str:
    """Resolves a hostname, preferring IPv4, because granian accepts only IP addresses."""
    try:
        address_infos = socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)
    except OSError, UnicodeError:
        raise CommandError(f"--host: {host!r} is neither an address nor a known name") from None
    addresses = [str(address[0]) for *_, address in address_infos]
    return next((address for address in addresses if ":" not in address), addresses[0])


def require_free_port(host: str, port: int) -> int:
    """Raises if the port is in use. Returns the port, or the kernel's choice for port 0."""
    with _bind(host, port) as probe:
        free_port: int = probe.getsockname()[1]
    return free_port


def _bind(host: str, port: int, *, is_shared: bool = False) -> socket.socket:
    """With `is_shared`, Linux spreads new connections evenly over the workers that listen.

    If they had one socket in common, the worker that wakes first would accept most of them.
    """
    listener = socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEPORT, is_shared)
    try:
        listener.bind((host, port))
    except OSError as error:
        listener.close()
        raise CommandError(
            f"can't listen on {host}:{port} ({error.strerror}): "
            f"choose another with --port or PORT={port + 1}"
        ) from None
    return listener
