"""Rolls back each case of a table-driven test, so that all cases can share one scenario."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db import transaction

from common.database.transactions import aliases
from common.redis.client import redis_client
from deploy.local import claims


@contextmanager
def rolled_back() -> Iterator[None]:
    """Empties Redis before the block, and rolls back the block's database writes after it."""
    claims.empty_redis(redis_client())
    points = {using: transaction.savepoint_create(using) for using in aliases()}
    yield
    for using, point in points.items():
        transaction.savepoint_rollback(point, using)
        # Release the savepoint, because thousands of nested savepoints would slow every later
        # statement.
        transaction.savepoint_commit(point, using)
