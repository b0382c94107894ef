"""Classifies Redis' error replies."""

from enum import Enum, auto
from typing import Any

import redis

from common.redis.connection import is_refusal


class Trouble(Enum):
    """Why a command has no final reply."""

    LOST = auto()  # the connection broke, or the node did not reply in time
    REFUSED = auto()  # the node takes no writes for now
    # Redis' error codes
    MOVED = auto()
    ASK = auto()
    TRYAGAIN = auto()
    CLUSTERDOWN = auto()
    NOSCRIPT = auto()


# After these failures a retry may succeed at once, on the same node or where the error points.
REPEATABLE = frozenset({Trouble.MOVED, Trouble.ASK, Trouble.TRYAGAIN, Trouble.NOSCRIPT})


def classify(reply: Any) -> Trouble | None:
    """Returns the kind of failure, or None for a final reply, which may be an error."""
    if not isinstance(reply, Exception):
        return None
    if not isinstance(reply, redis.ResponseError):
        return Trouble.LOST
    if is_refusal(reply):
        return Trouble.REFUSED
    return Trouble.__members__.get(str(reply).partition(" ")[0])
