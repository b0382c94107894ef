"""Streams the objects of a JSON array, of X's `window.YTD.… = […]`, or of JSON lines.

The parser works on a sliding window of the text, which limits a record's size and the memory use.
"""

import io
import json
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import IO, Any

from django.utils.translation import gettext as _

from archives.reading.records import MAX_RECORD_LENGTH, MAX_TWEETS, Unreadable
from common.languages import format_number
from common.text.normalizing import to_normal_form

type Json = dict[str, Any]

# Reading an object raises these errors if values are missing or have the wrong type.
SHAPE_ERRORS = (LookupError, TypeError, AttributeError, ValueError, OverflowError)

# The text that is skipped between values: white space, byte order and end-of-file marks, comments
# and separators.
_GAP = r"(?:[\s\ufeff\x1a,;]++|//[^\n]*+|/\*(?s:.*?)\*/)*+"
_GAP_PATTERN = re.compile(_GAP)
START_PATTERN = re.compile(
    rf"{_GAP}(?:(?P<variable>[\w. ]{{1,80}}+)\s*+=)?\s*+(?:(?P<array>\[)(?={_GAP}[{{\]])|(?={{))"
)
_DECODER = json.JSONDecoder(strict=False)


class _Window:
    """A buffer that holds a maximum-length record after `position`, or the rest of the file."""

    def __init__(self, source: IO[str]) -> None:
        self._source = source
        self.text, self.position, self.line = "", 0, 1
        self.move_to(0)

    def move_to(self, position: int) -> None:
        self.line += self.text.count("\n", self.position, position)
        self.position = position
        is_short = len(self.text) - position < MAX_RECORD_LENGTH
        if is_short and (chunk := self._source.read(MAX_RECORD_LENGTH)):
            self.text, self.position = self.text[position:] + chunk, 0

    def skip(self, pattern: re.Pattern[str]) -> re.Match[str] | None:
        match = pattern.match(self.text, self.position)
        if match:
            self.move_to(match.end())
        return match

    def peek(self) -> str:
        """Returns the first character after a gap, or "" at the end of the file."""
        self.skip(_GAP_PATTERN)
        return self.text[self.position : self.position + 1]


@contextmanager
def as_text(file: IO[bytes], errors: str = "strict") -> Iterator[IO[str]]:
    """Decodes the file from its start, as the JSON library would. Leaves the file open."""
    file.seek(0)
    encoding = json.detect_encoding(file.read(4))
    file.seek(0)
    text = io.TextIOWrapper(file, encoding, errors)
    try:
        yield text
    except UnicodeError:
        raise Unreadable(_("is no readable text; save it as UTF-8")) from None
    finally:
        with suppress(ValueError):  # the caller has closed the file
            text.detach()


def read_objects(file: IO[bytes], name: str = "") -> Iterator[tuple[str, Json]]:
    """Yields each object with its location. `name` is the file's name inside a ZIP."""
    prefix = f"{name}, " if name else ""
    with as_text(file) as source:
        window = _Window(source)
        start = window.skip(START_PATTERN)
        end = "]" if start and start["array"] else ""
        yield from _read_until(end, window, prefix)
        window.move_to(window.position + len(end))
        if window.peek():
            raise Unreadable(
                _("goes on after its end in %(place)s; import each part by itself")
                % {"place": _describe_place(prefix, window.line)}
            )


def read_items(
    file: IO[bytes], start: re.Pattern[str], name: str = ""
) -> Iterator[tuple[str, Json]]:
    """Yields the objects of an array inside an object. `start` matches up to its bracket."""
    prefix = f"{name}, " if name else ""
    with as_text(file) as source:
        window = _Window(source)
        if window.skip(start):
            yield from _read_until("]", window, prefix)


def _read_until(end: str, window: _Window, prefix: str) -> Iterator[tuple[str, Json]]:
    for _count in range(MAX_TWEETS + 1):
        if window.peek() == end:
            return
        yield f"{prefix}line {window.line}", _decode(window, prefix)
    raise too_many_tweets_error()


def _decode(window: _Window, prefix: str) -> Json:
    start = window.position
    try:
        value, end = _DECODER.raw_decode(window.text, start)
    except (ValueError, RecursionError) as error:
        line = window.line + window.text.count("\n", start, getattr(error, "pos", start))
        raise Unreadable(
            _(
                "has JSON that is damaged, cut off or too long in %(place)s; "
                "use the file as you downloaded it"
            )
            % {"place": _describe_place(prefix, line)}
        ) from None
    if end - start > MAX_RECORD_LENGTH:
        raise Unreadable(
            _("has a record that is too long in %(place)s")
            % {"place": _describe_place(prefix, window.line)}
        )
    window.move_to(end)
    return value if isinstance(value, dict) else {}


def _describe_place(prefix: str, line: int) -> str:
    # Translators: This is the value `place` of errors about a file, as in "tweets.js, line 3".
    return prefix + _("line %(line)s") % {"line": line}


def too_many_tweets_error() -> Unreadable:
    return Unreadable(
        _("must have at most %(limit)s tweets") % {"limit": format_number(MAX_TWEETS)}
    )


def text_of(value: object) -> str:
    """Returns the string, or "" for null. Raises `TypeError` for any other value."""
    if not isinstance(value, str | None):
        raise TypeError("not a text")
    return value or ""


def id_of(value: object) -> int:
    """Parses an id from a string or a number; a missing id gives 0. Raises `ValueError`."""
    id = int(str(value or 0))
    if not 0 <= id < 2**63:
        raise ValueError("not an id")
    return id


def optional_text(value: object) -> str:
    """Returns the value if it is a string, and otherwise an empty string."""
    return value if isinstance(value, str) else ""


def optional_flag(value: object) -> bool | None:
    """Returns the value if it is true or false, and otherwise None."""
    return value if isinstance(value, bool) else None


def optional_object(value: object) -> Json:
    """Returns the value if it is a JSON object, and otherwise an empty dict."""
    return value if isinstance(value, dict) else {}


def optional_id(value: object) -> int:
    """Parses an id like `id_of`, but returns 0 if the value is invalid."""
    with suppress(ValueError):
        return id_of(value)
    return 0


def list_of(value: object) -> list[object]:
    """Returns the value as a list. ActivityPub allows a single value in place of a list."""
    return value if isinstance(value, list) else [value] if value else []


def objects_of(value: object) -> list[Json]:
    """Returns the items, with `{}` for each non-object so that the caller can count it."""
    return [optional_object(item) for item in list_of(value)]


def keyword_of(value: object) -> str:
    """Returns a keyword in lower case, without surrounding spaces and dots."""
    return to_normal_form("NFKC", text_of(value)).strip(" \t\n.").lower()


def is_true(value: object) -> bool:
    return str(value).lower() in ("true", "1")


def focus_of(x: object, y: object) -> tuple[float, float]:
    """Returns the focal point, or the centre unless both values are numbers from -1 to 1."""
    if isinstance(x, int | float) and isinstance(y, int | float) and abs(x) <= 1 and abs(y) <= 1:
        return float(x), float(y)
    return 0.0, 0.0
