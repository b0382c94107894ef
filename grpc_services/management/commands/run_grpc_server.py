import argparse
from typing import Any

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from django.core.management.base import BaseCommand, CommandError
from django.utils.module_loading import import_string

from common.command_options import MAX_PORT, has_port
from common.database.version_check import check_databases
from common.observability import monitor
from common.postgresql import deadlines
from common.site.members_only import check_mark_at_start
from grpc_services.servers import Server
from messaging.worker_command import stop_on_signals


class Command(BaseCommand):
    requires_system_checks = ()  # the checks import code that only web processes need
    help = (
        "Serves the gRPC calls of one or more services until SIGTERM or Ctrl-C, then finishes the "
        "calls in progress. Health checking and reflection are on."
    )

    def add_arguments(self, parser: argparse.ArgumentParser) -> None:
        parser.add_argument(
            "services",
            nargs="+",
            choices=sorted(settings.GRPC_LISTEN),
            metavar="service",
            help=f"the services to serve: {', '.join(sorted(settings.GRPC_LISTEN))}",
        )
        parser.add_argument(
            "--listen",
            metavar="HOST:PORT",
            help="the address (by default that of the first service: 127.0.0.1:50051 for accounts)",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        services = options["services"]
        address = options["listen"] or settings.GRPC_LISTEN[services[0]]
        if not has_port(address):
            raise CommandError(f"{address}: must be HOST:PORT, with a port from 0 to {MAX_PORT}")
        deadlines.set_for_process(settings.DATABASE_DEADLINE_SECONDS)
        check_databases()
        import_string(settings.FEDERATION_START_CHECK)()
        check_mark_at_start()
        stop = stop_on_signals()
        try:
            server = Server(*services, address=address)
        except ImproperlyConfigured as error:
            raise CommandError(str(error)) from None
        except RuntimeError:
            tls = ", or that GRPC_TLS_… names valid certificates" if settings.GRPC_TLS else ""
            raise CommandError(f"can't listen on {address}: check that it is free{tls}") from None
        server.start()
        monitor.start(lambda: {**server.ready(), "server": not stop.is_set()})
        self.stdout.write(f"serving {', '.join(services)} on {address} (port {server.port})")
        self.stdout.flush()
        stop.wait()
        server.stop()
