"""The log of events for connected clients. Every live process reads all of it.

It is a Redis stream of records that contain only the ids of tweets and users: a live process reads
the content when it delivers a record, and applies each viewer's visibility rules. Records are kept
for some minutes, so that a client that lost its connection can resume from its last position.

Here, an *epoch* is a random id for a period in which the log has no gaps. A new epoch begins when
records may have been lost: clients then load their pages again.
"""

import logging
import secrets
import sys
from array import array
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from itertools import batched

from common.errors import OUTAGES
from common.live import keys
from common.redis.commands import run
from common.redis.scripts import Script, read_script

# The fixed topics. The other topics are `tag:NAME`, `tweet:ID` (its replies), `watch:ID` (the
# tweet) and `author:ID` (a user's tweets, for lists of people).
HOME = "home"
NOTIFICATIONS = "notifications"
PUBLIC = "public"
THREADS = "public:threads"  # public replies of authors to their own tweets
EVERYTHING = "*"  # every client, whatever it subscribes to
# Nobody subscribes to this topic. It marks a new entry that only repeats a recent one in `HOME`.
REPEAT = "repeat"
# Events, as clients see them.
TWEET = "tweet"
EDITED = "tweet_edited"
DELETED = "tweet_deleted"
HIDDEN = "hidden"
MUTED = "muted"
FOLLOW_REQUEST = "follow_request"
NOTIFICATION = "notification"
UNREAD = "unread"
RESET = "reset"
TICK = "tick"  # has no recipient; it keeps the positions of idle clients recent

# The `subject_id` of a `reset` event that is sent because a whole list has changed, for example
# after the user followed somebody. With any other subject, the client has missed events.
NOTHING_LOST = 1

# Each live process appends a record at least this often.
TICK_SECONDS = 30
RETENTION_SECONDS = 390
MAX_RECORDS = 20_000
# An unused log expires after this time.
EXPIRY_SECONDS = 24 * 3600
# A record has at most this many recipients, with 8 bytes for each.
MAX_USERS = 1000
_BATCH_SIZE = 100  # records

_APPEND_SCRIPT = Script(read_script("common.live/append"))

log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True, kw_only=True)
class Record:
    """An event for the subscribers of some topics."""

    event: str  # the name that clients see, such as tweet
    subject_id: int  # the entry, tweet, user or notification
    topics: tuple[str, ...]
    user_ids: Sequence[int] | None = None  # the recipients, ascending; None means all subscribers

    def concerns(self, user_id: int) -> bool:
        if self.user_ids is None:
            return True
        index = bisect_left(self.user_ids, user_id)
        return index < len(self.user_ids) and self.user_ids[index] == user_id


# Whether this process failed to append a record, and has not begun a new epoch since.
_has_lost_records = False


@contextmanager
def reset_clients_on_outage() -> Iterator[None]:
    """Suppresses outages in the block. Clients load their pages again when Redis is back.

    This way, an outage of Redis does not delay event handlers, and no record is lost silently.
    """
    global _has_lost_records
    if _has_lost_records:
        with suppress(*OUTAGES):  # if Redis is still down, the next call tries again
            _append([], is_new_epoch=True)
            _has_lost_records = False
    try:
        yield
    except OUTAGES as error:
        if not _has_lost_records:
            log.warning("live updates are lost until Redis answers: %s", error)
        _has_lost_records = True


def append(records: Iterable[Record]) -> None:
    for batch in batched(_split(records), _BATCH_SIZE):
        _append(batch)


def _append(records: Sequence[Record], *, is_new_epoch: bool = False) -> None:
    fields = [field for record in records for field in _encode(record)]
    _APPEND_SCRIPT(
        keys=[keys.LOG, keys.STATE, keys.appended(secrets.token_hex(8))],
        args=[
            new_epoch(), int(is_new_epoch), RETENTION_SECONDS, MAX_RECORDS, EXPIRY_SECONDS, *fields,
        ],
    )  # fmt: skip


def read_last_time() -> float | None:
    """Returns the time of the last record, in seconds since 1970."""
    entries = run("XREVRANGE", keys.LOG, "+", "-", "COUNT", 1)
    return int(entries[0][0].partition(b"-")[0]) / 1000 if entries else None


def new_epoch() -> str:
    return secrets.token_hex(4)


def _split(records: Iterable[Record]) -> Iterator[Record]:
    """Splits records so that each has at most `MAX_USERS` users. Drops records without users."""
    for record in records:
        if record.user_ids is None:
            yield record
            continue
        for user_ids in batched(record.user_ids, MAX_USERS):
            yield replace(record, user_ids=user_ids)


def _encode(record: Record) -> Iterator[str | bytes | int]:
    yield record.event
    yield record.subject_id
    yield " ".join(record.topics)
    yield b"" if record.user_ids is None else _little_endian(array("q", record.user_ids)).tobytes()


def decode(fields: Mapping[bytes, bytes]) -> Record:
    """Reads the fields that the script append.lua writes."""
    user_ids = array("q", fields[b"users"])
    return Record(
        event=fields[b"event"].decode(),
        subject_id=int(fields[b"subject"]),
        topics=tuple(fields[b"topics"].decode().split()),
        user_ids=_little_endian(user_ids) if user_ids else None,
    )


def _little_endian(numbers: array[int]) -> array[int]:
    """Swaps the bytes on a big-endian host, so that all hosts read the same log."""
    if sys.byteorder == "big":
        numbers.byteswap()
    return numbers
