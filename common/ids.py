"""Ids: 64-bit integers that sort by time and are generated without a central server.

An id has 41 bits of milliseconds since 2020-01-01 UTC and 22 random bits. The ids of one process
ascend, unless the clock goes back by more than `MAX_CLOCK_STEP_SECONDS`. A primary key keeps them
unique; `common.database.transactions.with_new_id` retries with another id. Outside Python an id is
a decimal string, because JavaScript's integers are exact up to 2**53 only.
"""

import logging
import random
import re
import threading
import time
from datetime import UTC, datetime, timedelta

from common.errors import no_such

RANDOM_BITS = 22
# `_next` adds a random step of at most 2**_STEP_BITS.
_STEP_BITS = 10
EPOCH = datetime(2020, 1, 1, tzinfo=UTC)
EPOCH_MS = int(EPOCH.timestamp() * 1000)
MAX_ID = 2**63 - 1
# In the Mastodon API, a tweet's id is increased by this number: see `mastodon_api.ids`.
STATUS_ID_OFFSET = 2 * 10**18

# The decimal form. Such a number may still exceed `MAX_ID`.
ID_PATTERN = r"[1-9][0-9]{0,18}"

# An all-digit username has at most this many digits. A longer number in a URL is an id.
MAX_USERNAME_DIGITS = 15

# If the clock goes back by up to this much, ids wait for it, and still ascend. After a larger step
# they follow it, because the time of a post is read from its id.
MAX_CLOCK_STEP_SECONDS = 60

log = logging.getLogger(__name__)

_ID_REGEX = re.compile(ID_PATTERN)
_lock = threading.Lock()
_last_id = 0


def new_id(*, after: int = 0) -> int:
    """Returns a new id that is greater than `after`.

    An `after` from a clock that is ahead, or was, increases only this id and not later ids.
    """
    global _last_id
    with _lock:
        _last_id = _id_after_last()
        return _last_id if _last_id > after else _next(after)


def _id_after_last() -> int:
    now_ms = time.time_ns() // 1_000_000
    candidate = ((now_ms - EPOCH_MS) << RANDOM_BITS) | _random_bits(RANDOM_BITS)
    if candidate > _last_id:
        return candidate
    step_seconds = ((_last_id - candidate) >> RANDOM_BITS) / 1000
    if step_seconds <= MAX_CLOCK_STEP_SECONDS:
        return _next(_last_id)
    log.warning("the clock went back by %.0f s, so new ids are below earlier ones", step_seconds)
    return candidate


def _next(id: int) -> int:
    return id + 1 + _random_bits(_STEP_BITS)


def _random_bits(bits: int) -> int:
    """Returns random bits from `random`, which is enough because ids are not secret.

    The system's generator is avoided because it releases the GIL at each call.
    """
    return random.getrandbits(bits)


def new_ids(count: int) -> list[int]:
    """Returns new ids in ascending order."""
    global _last_id
    if count < 1:
        return []
    with _lock:
        ids = [_id_after_last()]
        for _ in range(count - 1):
            ids.append(_next(ids[-1]))
        _last_id = ids[-1]
    return ids


def created_at(id: int) -> datetime:
    """Returns the time in an id, to the millisecond."""
    return EPOCH + timedelta(milliseconds=id >> RANDOM_BITS)


def first_id_at(moment: datetime) -> int:
    """Returns the smallest id of `moment` or later."""
    return max(0, (moment - EPOCH) // timedelta(milliseconds=1)) << RANDOM_BITS


def require_id(text: str, noun: str) -> int:
    """Parses an id like `parse_id`, but raises `NotFound` if the text is not an id."""
    id = parse_id(text)
    if id is None:
        raise no_such(noun)
    return id


def possible_tweet_ids(id: int) -> tuple[int, ...]:
    """Returns the tweet ids to try, in order, for the id in a link.

    Mastodon apps build links from ids that include `STATUS_ID_OFFSET`. The id as given comes first,
    because tweets' own ids will exceed the offset in 2035.
    """
    return (id, id - STATUS_ID_OFFSET) if id > STATUS_ID_OFFSET else (id,)


def parse_id_unless_username(name: str) -> int | None:
    """Parses a URL segment that is an id or a username. Returns None for a username.

    An all-digit username has at most `MAX_USERNAME_DIGITS` digits; ids have more.
    """
    return parse_id(name) if len(name) > MAX_USERNAME_DIGITS else None


def parse_id(text: str | bytes) -> int | None:
    """Returns the id in `text`, or None. An id has one form, so "007" and "+5" are not ids."""
    if isinstance(text, bytes):
        text = text.decode("ascii", errors="replace")
    if not _ID_REGEX.fullmatch(text):
        return None
    number = int(text)
    return number if number <= MAX_ID else None
