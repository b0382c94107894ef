"""Repairs the incomplete timelines that data formats 1 and 2 left in Redis.

Those versions did not push the entries of the authors in the hash `pulled`: readers merged them
in from separate per-author lists. So the timelines of their followers lack entries.
"""

from itertools import batched

from common.redis.client import redis_client
from common.redis.commands import run, run_all
from feed.announcing import announce_changed
from feed.fanout import slices
from feed.storage import writes
from messaging import periodic

_PULLED_KEY = "pulled"


@periodic.every(60)
def drop_incomplete_timelines() -> None:
    """Drops the incomplete timelines, so that they are rebuilt when they are next read.

    It deletes the old keys last, so workers may run it concurrently or crash in the middle.
    """
    fields = run("HKEYS", _PULLED_KEY)
    if not fields:
        return
    for field in fields:
        if field.isdigit():  # the hash also has the field `version`
            _drop_follower_timelines(int(field))
    _delete_old_keys()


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
    run("UNLINK", _PULLED_KEY)
