"""The code that the commands of the workers and the relay share."""

import threading
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.db import connections
from django.utils.module_loading import import_string

from common.database.version_check import check_databases
from common.jobs import collect_jobs
from common.observability import monitor
from common.postgresql import deadlines
from common.stop_signals import call_on_stop_signal
from messaging import loop_health, periodic
from messaging.broker import broker
from messaging.worker import Worker


def stop_on_signals() -> threading.Event:
    """Returns an event that SIGTERM and Ctrl-C set. The batch in progress is finished first."""
    stop = threading.Event()
    call_on_stop_signal(stop.set)
    return stop


def require_broker() -> None:
    if not settings.RABBITMQ_URL:
        raise CommandError(
            'RABBITMQ_URL is not set: see "Run a worker" in docs/workers.md, '
            "or use runserver alone, which needs no RabbitMQ"
        )


def list_hosted_workers(service: str) -> list[Worker]:
    """Returns the workers of the other services that run in this service's processes."""
    return [
        import_string(path)
        for name, path in settings.WORKERS.items()
        if settings.SERVICE_HOSTS.get(name.partition(".")[0]) == service
    ]


class WorkerCommand(BaseCommand):
    """Runs `workers` and its app's jobs, and those of the hosted services, in one thread each."""

    workers: tuple[Worker, ...]
    requires_system_checks = ()  # skipped, because they import all of the web modules

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        service = type(self).__module__.partition(".")[0]
        hosted_services = [name for name, host in settings.SERVICE_HOSTS.items() if host == service]
        self.job_paths = collect_jobs(service, *hosted_services).worker
        hosted_workers = list_hosted_workers(service)
        self.workers = (
            *self.workers,
            *(worker for worker in hosted_workers if worker not in self.workers),
        )

    def handle(self, *args: Any, **options: Any) -> None:
        require_broker()
        queues = ", ".join(worker.queue for worker in self.workers)
        self.stdout.write(f"{queues}: waiting for messages; stop with SIGTERM or Ctrl-C")
        deadlines.set_for_process(settings.DATABASE_PATIENCE_SECONDS)
        check_databases()
        import_string(settings.FEDERATION_START_CHECK)()
        connections.close_all()
        stop = stop_on_signals()
        monitor.start(lambda: self._ready(stop))
        periodic.preload(*self.job_paths)
        with ThreadPoolExecutor(len(self.workers) + len(self.job_paths)) as pool:
            futures = [pool.submit(broker().consume, worker, stop) for worker in self.workers]
            futures += [pool.submit(periodic.run, path, stop) for path in self.job_paths]
            wait(futures, return_when=FIRST_EXCEPTION)
            stop.set()
        for future in futures:
            future.result()

    def _ready(self, stop: threading.Event) -> dict[str, bool]:
        """Returns, for each queue, whether it is consumed and its handlers' dependencies are up."""
        queues = (worker.queue for worker in self.workers)
        return {queue: loop_health.is_up(queue) and not stop.is_set() for queue in queues}
