"""Writes and reads the bodies of messages.

A body is one flat JSON object with ids as decimal strings and times in ISO 8601. It leaves out the
fields that have their default. The routing key is the event's type.
"""

from collections.abc import Callable
from dataclasses import MISSING, fields
from datetime import datetime
from functools import cache
from typing import Any

import orjson

from common.ids import MAX_ID
from common.times import format_time, parse_time
from messaging.events import EVENTS, Event

# Characters of a bad value that an error quotes.
_QUOTED = 100


class Poison(Exception):
    """A message that can never be read. Its text is the reason, in one line."""


def encode(event: Event) -> str:
    body = {
        field.name: _show(value)
        for field in fields(event)
        if (value := getattr(event, field.name)) != field.default
    }
    return orjson.dumps(body).decode()


def decode(routing_key: str, body: bytes) -> Event:
    """Raises `Poison` for an unknown type and for a body that doesn't fit its type.

    The publisher may be newer or older than this process, so unknown fields are ignored and missing
    ones take their default.
    """
    event = EVENTS.get(routing_key)
    if event is None:
        raise Poison(f"unknown type {routing_key!r}")
    try:
        data = orjson.loads(body)
    except ValueError as error:
        raise Poison(f"not JSON: {error}") from None
    if not isinstance(data, dict):
        raise Poison(f"not a JSON object: {_quote(data)}")
    values = {}
    for name, read, wanted, is_required in _readers(event):  # type: ignore[arg-type]
        if name in data:
            try:
                values[name] = read(data[name])
            except (ValueError, TypeError, OverflowError):
                raise Poison(f"{name} is not {wanted}: {_quote(data[name])}") from None
        elif is_required:
            raise Poison(f"{name} is missing")
    return event(**values)


@cache
def _readers(event: type[Event]) -> list[tuple[str, Callable[[Any], Any], str, bool]]:
    """For each field of a type its name, an item of `_READ`, and whether it has no default."""
    return [(field.name, *_READ[field.type], field.default is MISSING) for field in fields(event)]


def _quote(value: Any) -> str:
    text = repr(value)
    return text if len(text) <= _QUOTED else f"{text[:_QUOTED]}…"


def _show(value: Any) -> str | list[str] | None:
    if isinstance(value, datetime):
        return format_time(value)
    if isinstance(value, tuple):
        return list(map(str, value))
    return None if value is None else str(value)


def _read_id(value: Any) -> int:
    """Like `common.ids.parse_id`, in less time, because most fields are ids."""
    number = int(value)
    if str(number) != value or not 0 < number <= MAX_ID:
        raise ValueError
    return number


def _read_ids(value: Any) -> tuple[int, ...]:
    if not isinstance(value, list):
        raise TypeError
    return tuple(map(_read_id, value))


def _read_text(value: Any) -> str:
    if not isinstance(value, str):
        raise TypeError
    return value


def _read_texts(value: Any) -> tuple[str, ...]:
    if not isinstance(value, list):
        raise TypeError
    return tuple(map(_read_text, value))


# By the annotation of a field: the function that reads its value, and a description of the value.
_READ: dict[Any, tuple[Callable[[Any], Any], str]] = {
    int: (_read_id, "an id"),
    int | None: (lambda value: None if value is None else _read_id(value), "an id or null"),
    tuple[int, ...]: (_read_ids, "a list of ids"),
    tuple[int, ...] | None: (_read_ids, "a list of ids"),
    str: (_read_text, "a string"),
    tuple[str, ...]: (_read_texts, "a list of strings"),
    datetime: (parse_time, "a time with a zone"),
}
