"""The lists in Redis that hold timelines, and the scripts that work on them."""

from datetime import timedelta
from functools import cache

from common.redis.scripts import Script, read_script

# Entries beyond `FEED_SHOWN` that a list may hold before it is trimmed, and the number of positions
# by which an entry may be out of order.
SLACK = 64
# A list expires this long after it was last read.
IDLE_SECONDS = int(timedelta(days=30).total_seconds())

_SHARED_SOURCE = f"local SLACK = {SLACK}\n{read_script('feed/lists')}"


@cache
def script(name: str, *libraries: str) -> Script:
    """Returns the script, prefixed by the code that it may use: `SLACK`, lists.lua, libraries."""
    return Script("".join([_SHARED_SOURCE, *libraries, read_script(f"feed/{name}")]))
