"""Lets the cells of a table share one scenario."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction

from common.database.transactions import aliases
from common.redis.client import redis_client
from deploy.local import claims


@contextmanager
def rolled_back() -> Iterator[None]:
    """The block starts with an empty Redis and leaves no rows."""
    claims.empty_redis(redis_client())
    points = {using: transaction.savepoint(using) for using in aliases()}
    yield
    for using, point in points.items():
        transaction.savepoint_rollback(point, using)
        # Releases it. Thousands of nested savepoints would slow every later statement.
        transaction.savepoint_commit(point, using)
