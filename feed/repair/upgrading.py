"""Repairs the incomplete timelines that data formats 1 and 2 left in Redis.

Those versions did not push the entries of the authors in the hash `pulled`: readers merged them
in from separate per-author lists. So the timelines of their followers lack entries.
"""

import time

from common.batches import batched
from common.redis.client import redis_client
from common.redis.commands import run, run_all
from feed.announcing import announce_changed
from feed.fanout import slices
from feed.storage import writes

_PULLED_KEY = "pulled"
_FIRST_DROP_KEY = "dropped:{pulled}"  # holds the first drop's time, in the hash's slot
# Old workers may run beside new workers for this long, and they still skip these authors.
OVERLAP_SECONDS = 3600


def drop_incomplete_timelines() -> None:
    """Drops the incomplete timelines, so that they are rebuilt when they are next read.

    It does so on the first call, and once more after `OVERLAP_SECONDS`, when it also deletes the
    old keys. It is idempotent, so workers may run it concurrently or crash in the middle.
    """
    fields = run("HKEYS", _PULLED_KEY)
    if not fields:
        return
    first_drop = run("GET", _FIRST_DROP_KEY)
    if first_drop and time.time() < float(first_drop) + OVERLAP_SECONDS:
        return
    for field in fields:
        if field.isdigit():  # the hash also has the field `version`
            _drop_follower_timelines(int(field))
    if first_drop:
        _delete_old_keys()
    else:
        run("SET", _FIRST_DROP_KEY, time.time(), "NX")


def _drop_follower_timelines(author_id: int) -> None:
    writes.drop_timeline(author_id)
    after_id: int | None = 0
    while after_id is not None:
        page = slices.followers(author_id, after_id=after_id)
        writes.drop_timelines(page.items)
        announce_changed(page.items)
        after_id = page.next


def _delete_old_keys() -> None:
    for pattern in ("authored:*", "pulls:*"):
        for names in batched(redis_client().scan_iter(match=pattern, count=1000), 1000):
            run_all([("UNLINK", name) for name in names])
    run("UNLINK", _PULLED_KEY, _FIRST_DROP_KEY)
