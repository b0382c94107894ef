"""Runs the relay and the workers as threads of the web process, in the embedded mode."""

import atexit
import threading
from functools import partial

from django.conf import settings

from common import lifecycle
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
    loops = {"relay": partial(relay.run, stop)}
    loops |= {worker.queue: partial(broker().consume, worker, stop) for worker in served_workers}
    loops |= {path: partial(periodic.run, path, stop) for path in jobs.worker}
    threads = [threading.Thread(target=run, name=name, daemon=True) for name, run in loops.items()]
    for thread in threads:
        thread.start()

    def stop_and_wait() -> None:
        stop.set()
        for thread in threads:
            thread.join()

    lifecycle.before_exit.append(stop_and_wait)
