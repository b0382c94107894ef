"""Waits for an index that has just been created. A writer may create it at any moment."""

import time
from collections.abc import Callable
from http.client import TOO_MANY_REQUESTS

from elasticsearch import ApiError

# A new index has no shard for about 100 ms.
_RETRY_DELAYS_SECONDS = (0.05, 0.1, 0.2, 0.4)
_NO_SHARD_ERROR = "search_phase_execution_exception"


def retry_until_started[Result](search: Callable[[], Result]) -> Result:
    """Retries while the index has no started shard, because it has just been created or deleted."""
    for pause in _RETRY_DELAYS_SECONDS:
        try:
            return search()
        except ApiError as error:
            if error.error != _NO_SHARD_ERROR or error.status_code == TOO_MANY_REQUESTS:
                raise
        time.sleep(pause)
    return search()
