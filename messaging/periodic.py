"""Calls the functions that services list in `settings.PERIODIC`, again and again.

The relay runs each in a thread of its own, so that none waits for the broker or for another one.
"""

import logging
import threading
from collections.abc import Callable
from typing import TypeVar

from django.conf import settings
from django.db import close_old_connections, connections
from django.utils.module_loading import import_string

from common.errors import OUTAGES, Unavailable
from messaging import loop_health

SECONDS = 2.0
PUNCTUAL_SECONDS = 0.5

log = logging.getLogger(__name__)

F = TypeVar("F", bound=Callable[[], object])

_punctual: set[Callable[[], object]] = set()


def punctual(function: F) -> F:
    """Marks a periodic function that runs twice a second, because people watch the clock for it."""
    _punctual.add(function)
    return function


def paths() -> list[str]:
    """The functions of the services that this process serves."""
    return [path for service in settings.SERVICES for path in settings.PERIODIC.get(service, [])]


def run(path: str, stop: threading.Event) -> None:
    """Runs until `stop` is set, whatever the function raises."""
    function = import_string(path)
    loop = path.rpartition(".")[2]
    while not stop.is_set():
        try:
            close_old_connections()
            function()
        except (Unavailable, *OUTAGES) as error:
            log.warning("%s: a server is down, retrying: %s", path, error)
            loop_health.mark(loop, up=False)
        except Exception:  # the relay must continue to publish
            log.exception("%s failed", path)
            loop_health.mark(loop, up=False)
        else:
            loop_health.mark(loop, up=True)
        stop.wait(PUNCTUAL_SECONDS if function in _punctual else SECONDS)
    connections.close_all()
