"""Starts the embedded backends of this process and their background threads."""

from functools import cache

from django.conf import settings
from django.utils.module_loading import import_string

from common.postgresql import pool

_worker_index, _worker_count = 0, 1


def become_worker(index: int, count: int) -> None:
    """Makes this process one of `count` workers. Call it before the application is imported."""
    global _worker_index, _worker_count
    _worker_index, _worker_count = index, count


@cache
def start() -> None:
    """Makes the backends first, then starts the threads that use them. Later calls do nothing.

    Only the first worker starts threads. The others wake them through PostgreSQL.
    """
    if settings.BACKGROUND_THREADS:
        pool.turn_on(*settings.DATABASES, worker_index=_worker_index, worker_count=_worker_count)
    threads = settings.BACKGROUND_THREADS if _worker_index == 0 else []
    for path in (*settings.EMBEDDED_PARTS, *threads):
        import_string(path)()
