"""Runs the relay and the workers as threads of the web process, in the embedded mode."""

import atexit
import threading

from django.conf import settings

from common.jobs import collect_jobs
from messaging import periodic, relay
from messaging.broker import broker
from messaging.worker import workers


def start() -> None:
    stop = threading.Event()
    atexit.register(stop.set)
    served_workers = [
        worker for name, worker in workers().items() if name.partition(".")[0] in settings.SERVICES
    ]
    jobs = collect_jobs(*settings.SERVICES)
    periodic.preload(*jobs.relay, *jobs.worker)
    threading.Thread(target=relay.run, args=(stop,), name="relay", daemon=True).start()
    for worker in served_workers:
        threading.Thread(
            target=broker().consume, args=(worker, stop), name=worker.queue, daemon=True
        ).start()
    for path in jobs.worker:
        threading.Thread(target=periodic.run, args=(path, stop), daemon=True).start()
