"""Writes and reads the bodies of messages.

A body is one flat JSON object with ids as decimal strings and times in ISO 8601. It leaves out the
fields that have their default. The routing key is the event's type.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import MISSING, fields
from datetime import datetime
from functools import cache
from typing import Any

import orjson

from common.ids import MAX_ID
from common.times import format_time, parse_time
from messaging.events import EVENTS, Event

# An error quotes at most this many characters of a bad value.
_MAX_QUOTED_LENGTH = 100

_Reader = tuple[Callable[[Any], Any], str]


class Poison(Exception):
    """A message that can never be read. Its text is the reason, in one line."""


def encode(event: Event) -> str:
    body = {
        field.name: _serialize_value(value)
        for field in fields(event)
        if (value := getattr(event, field.name)) != field.default
    }
    return orjson.dumps(body).decode()


def decode(routing_key: str, body: bytes | str) -> Event:
    """Decodes a message into its event. Raises `Poison` for an unknown type or an invalid body.

    The message may have waited since an earlier release, so missing fields take their default.
    Unknown fields are ignored.
    """
    event_class = EVENTS.get(routing_key)
    if event_class is None:
        raise Poison(f"unknown type {routing_key!r}")
    try:
        data = orjson.loads(body)
    except ValueError as error:
        raise Poison(f"not JSON: {error}") from None
    if not isinstance(data, dict):
        raise Poison(f"not a JSON object: {_quote(data)}")
    readers, defaults = _read_fields(event_class)  # type: ignore[arg-type]
    values = defaults.copy()
    for name, value in data.items():
        if name in readers:
            read, description = readers[name]
            try:
                values[name] = read(value)
            except ValueError, TypeError, OverflowError:
                raise Poison(f"{name} is not {description}: {_quote(value)}") from None
    if len(values) < len(readers):
        raise Poison(f"{next(name for name in readers if name not in values)} is missing")
    # Bypass the frozen dataclass's constructor, which would double the time of decoding. That is
    # safe because events have no logic in their constructors.
    event = object.__new__(event_class)
    vars(event).update(values)
    return event


def decode_readable(messages: Iterable[tuple[str, bytes | str]]) -> Iterator[Event]:
    """Decodes routing keys with their bodies. Skips the unreadable ones, which `audit` reports."""
    for routing_key, body in messages:
        with suppress(Poison):
            yield decode(routing_key, body)


@cache
def _read_fields(event: type[Event]) -> tuple[dict[str, _Reader], dict[str, Any]]:
    """Returns the readers and the defaults of an event class, both by field name."""
    readers = {field.name: _READERS[field.type] for field in fields(event)}
    return readers, {
        field.name: field.default for field in fields(event) if field.default is not MISSING
    }


def _quote(value: Any) -> str:
    text = repr(value)
    return text if len(text) <= _MAX_QUOTED_LENGTH else f"{text[:_MAX_QUOTED_LENGTH]}…"


def _serialize_value(value: Any) -> str | bool | list[str] | None:
    if isinstance(value, datetime):
        return format_time(value)
    if isinstance(value, tuple):
        return list(map(str, value))
    return value if value is None or isinstance(value, bool) else str(value)


def _read_id(value: Any) -> int:
    """Parses like `common.ids.parse_id` but faster, because most fields are ids."""
    number = int(value)
    if str(number) != value or not 0 < number <= MAX_ID:
        raise ValueError
    return number


def _read_ids(value: Any) -> tuple[int, ...]:
    if not isinstance(value, list):
        raise TypeError
    return tuple(map(_read_id, value))


def _read_flag(value: Any) -> bool:
    if not isinstance(value, bool):
        raise TypeError
    return value


def _read_text(value: Any) -> str:
    if not isinstance(value, str):
        raise TypeError
    return value


def _read_texts(value: Any) -> tuple[str, ...]:
    if not isinstance(value, list):
        raise TypeError
    return tuple(map(_read_text, value))


# Maps a field's annotation to the function that reads its value, and a description of the value.
_READERS: dict[Any, _Reader] = {
    int: (_read_id, "an id"),
    int | None: (lambda value: None if value is None else _read_id(value), "an id or null"),
    tuple[int, ...]: (_read_ids, "a list of ids"),
    tuple[int, ...] | None: (_read_ids, "a list of ids"),
    bool: (_read_flag, "true or false"),
    str: (_read_text, "a string"),
    tuple[str, ...]: (_read_texts, "a list of strings"),
    datetime: (parse_time, "a time with a zone"),
}
