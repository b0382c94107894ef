"""Classifies Redis' error replies."""

from enum import Enum, auto
from typing import Any

import redis

from common.redis.connection import is_refusal


class Failure(Enum):
    """Why a command has no final reply."""

    LOST = auto()  # the connection broke, or the node did not reply in time
    REFUSED = auto()  # the node temporarily refuses writes
    # Redis' error codes
    MOVED = auto()
    ASK = auto()
    TRYAGAIN = auto()
    CLUSTERDOWN = auto()
    NOSCRIPT = auto()


# After these failures a retry may succeed at once, on the same node or after a redirection.
RETRYABLE_FAILURES = frozenset({Failure.MOVED, Failure.ASK, Failure.TRYAGAIN, Failure.NOSCRIPT})


def classify_failure(reply: Any) -> Failure | None:
    """Returns the kind of failure, or None for a final reply, which may be an error."""
    if not isinstance(reply, Exception):
        return None
    if not isinstance(reply, redis.ResponseError):
        return Failure.LOST
    if is_refusal(reply):
        return Failure.REFUSED
    return Failure.__members__.get(str(reply).partition(" ")[0])
