"""Checks that a process serves live updates to the users who have a page open."""

import time
from collections.abc import Iterator

from django.conf import settings

from common.errors import OUTAGES
from common.live import presence
from common.live.log import TICK_SECONDS, read_last_time
from upkeep.doctor.findings import Finding
from upkeep.doctor.remedies import fit_to_processes

_COMPONENT = "live updates"


def check_live() -> Iterator[Finding]:
    """Checks live updates. Yields nothing if Redis is down, which `check_redis` reports."""
    if not settings.REDIS_URL:
        yield Finding(_COMPONENT, "embedded")
        return
    try:
        user_count, last_record_at = presence.count_connected(), read_last_time()
    except OUTAGES:
        return
    is_served = last_record_at is not None and time.time() - last_record_at < 3 * TICK_SECONDS
    if user_count and not is_served:
        remedy = fit_to_processes(
            "start run_live_server, and let the proxy send /live and /api/v1/streaming there"
        )
        yield Finding(
            _COMPONENT, f"{user_count} users have a page open, and no process serves them", remedy
        )
    else:
        yield Finding(_COMPONENT, f"{user_count} users connected in the last minutes")
