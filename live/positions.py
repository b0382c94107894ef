"""Positions in the live-update log, and the event ids that encode them."""

import re
from typing import NamedTuple, Self

_ID_PATTERN = re.compile(r"([0-9a-f]{8})-([0-9]{1,15})-([0-9]{1,15})")


class Position(NamedTuple):
    """The id of a record: Redis' time when it was appended, and a sequence number."""

    ms: int
    number: int

    @classmethod
    def parse(cls, text: bytes) -> Self:
        ms, _, number = text.partition(b"-")
        return cls(int(ms), int(number))


START = Position(0, 0)


class EventId(NamedTuple):
    """The epoch of the log, and the position up to which the client has all events."""

    epoch: str
    position: Position

    def __str__(self) -> str:
        return f"{self.epoch}-{self.position.ms}-{self.position.number}"


def parse_event_id(text: str) -> EventId | None:
    """Parses an event id. Returns None if the text is malformed."""
    match = _ID_PATTERN.fullmatch(text)
    return match and EventId(match[1], Position(int(match[2]), int(match[3])))
