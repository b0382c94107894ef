from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand

from common.database.version_check import check_databases
from common.observability import monitor
from common.postgresql import deadlines
from messaging import loop_health, relay
from messaging.worker_command import require_broker, stop_on_signals


class Command(BaseCommand):
    requires_system_checks = ()  # skipped, because they import all of the web modules
    help = (
        "Publishes the events of the outbox to RabbitMQ until SIGTERM or Ctrl-C. It also runs the "
        "periodic jobs, which post scheduled tweets, end polls and mutes, send mail and delete old "
        "rows. Several relays share the work."
    )

    def handle(self, *args: Any, **options: Any) -> None:
        require_broker()
        self.stdout.write("outbox relay: waiting for events; stop with SIGTERM or Ctrl-C")
        deadlines.set_for_process(settings.DATABASE_PATIENCE_SECONDS)
        check_databases()
        stop = stop_on_signals()
        monitor.start(
            lambda: {loop_health.RELAY: loop_health.is_up(loop_health.RELAY) and not stop.is_set()},
            *settings.SHARED_COLLECTORS,
        )
        relay.run(stop)
