"""Wakes the live processes, so that they check counts and sessions without polling every second.

A wake-up is an entry in a Redis stream, which each process reads together with the log. The stream
keeps only its last entry. A lost wake-up delays the check: see `live.pacing`.
"""

from contextlib import suppress

from common.errors import OUTAGES
from common.live import keys
from common.redis.commands import run_all

_EXPIRY_SECONDS = 60


def send() -> None:
    """Sends a wake-up, unless Redis is down. The script count.lua sends one in the same way."""
    with suppress(*OUTAGES):
        run_all(
            [
                ("XADD", keys.WAKEUPS, "MAXLEN", 1, "*", "cause", "revocation"),
                ("EXPIRE", keys.WAKEUPS, _EXPIRY_SECONDS),
            ]
        )
