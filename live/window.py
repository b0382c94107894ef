"""The recent records of the log in memory, from which a process replays missed events."""

from bisect import bisect_right
from collections.abc import Sequence
from dataclasses import replace

from common.live.log import DELETED, NOTIFICATION, RETENTION_SECONDS, TWEET, Record
from live.positions import START, Position

LoggedRecord = tuple[Position, Record]

# A client that was disconnected for longer than this must reload. Subscriptions and records are
# kept somewhat longer, because positions are updated and subscriptions are renewed only every 30 s.
MAX_REPLAY_SECONDS = 300
# Expired records are dropped together, this long after the first has expired.
_SLACK_MS = 30_000

# These events occur only once per subject, so a second record comes from a redelivered queue
# message.
_ONE_TIME_EVENTS = (TWEET, DELETED, NOTIFICATION)


class Window:
    def __init__(self) -> None:
        self._records: list[LoggedRecord] = []
        self._one_time_records: dict[tuple[str, int], list[Record]] = {}  # by event and subject
        self._floor = START  # the window has all records above this

    @property
    def position(self) -> Position:
        return self._records[-1][0] if self._records else self._floor

    def add(
        self, records: Sequence[LoggedRecord], *, floor: Position = START
    ) -> list[LoggedRecord]:
        """Adds the records. Returns them without the recipients that already got a duplicate.

        `floor` is the position from which the log is complete. This process may have begun to read
        above it.
        """
        self._floor = max(self._floor, floor)
        new_records = [
            (position, self._deduplicate(record) if record.event in _ONE_TIME_EVENTS else record)
            for position, record in records
        ]
        self._records += new_records
        self._drop_old()
        return new_records

    def clear(self) -> None:
        """Discards all records. Call it when records were lost, since a replay would have gaps."""
        self._floor = self.position
        self._records.clear()
        self._one_time_records.clear()

    def can_replay(self, after: Position) -> bool:
        age = self.position.ms - after.ms
        return after >= self._floor and age <= MAX_REPLAY_SECONDS * 1000

    def between(self, after: Position, until: Position) -> list[LoggedRecord]:
        first = bisect_right(self._records, after, key=_position)
        last = bisect_right(self._records, until, key=_position)
        return self._records[first:last]

    def _deduplicate(self, record: Record) -> Record:
        earlier_records = self._one_time_records.setdefault((record.event, record.subject_id), [])
        remainder = record
        for earlier_record in earlier_records:
            remainder = _without(remainder, earlier_record)
        earlier_records.append(remainder)
        return remainder

    def _drop_old(self) -> None:
        cutoff_ms = self.position.ms - RETENTION_SECONDS * 1000
        if not self._records or self._records[0][0].ms >= cutoff_ms - _SLACK_MS:
            return
        expired_count = bisect_right(self._records, Position(cutoff_ms, 0), key=_position)
        self._floor = self._records[expired_count - 1][0]
        for _, record in self._records[:expired_count]:
            self._one_time_records.pop((record.event, record.subject_id), None)
        del self._records[:expired_count]


def _without(record: Record, earlier_record: Record) -> Record:
    if record.user_ids is None:
        if earlier_record.user_ids is not None:
            return record
        topics = tuple(topic for topic in record.topics if topic not in earlier_record.topics)
        return replace(record, topics=topics)
    if not record.user_ids or not earlier_record.user_ids or record.topics != earlier_record.topics:
        return record
    if (
        earlier_record.user_ids[-1] < record.user_ids[0]
        or record.user_ids[-1] < earlier_record.user_ids[0]
    ):
        return record  # the common case: a different slice of a large fan-out
    return replace(
        record, user_ids=[id for id in record.user_ids if not earlier_record.concerns(id)]
    )


def _position(logged_record: LoggedRecord) -> Position:
    return logged_record[0]
