"""Reads CSV files and plain lists as editors and spreadsheets save them.

Each row is parsed by itself, so a stray quote spoils at most one row.
"""

import csv
import io
import re
from collections.abc import Iterator
from contextlib import suppress
from typing import IO, NamedTuple

from django.utils.translation import gettext as _

from common.errors import Invalid
from common.languages import format_number
from common.limits.media import MEGABYTE
from common.text.normalizing import to_normal_form

DELIMITERS = "\t;,|"
QUOTES = " \t\"'<>\u2018\u2019\u201c\u201d\u201e"
MAX_LINE_LENGTH = 10_000
_MAX_CELL_LINES = 50  # a quoted cell may span this many lines
_SAMPLE_BYTES = MEGABYTE // 2

# Unicode, and the code pages in which spreadsheets save CSV on Windows, macOS, DOS and Unix.
_ENCODINGS = (
    *("utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "utf-32-le", "utf-32-be"),
    *("cp1250", "cp1251", "cp1252", "cp1253", "cp1254", "cp1255", "cp1256", "cp1257", "cp874"),
    *("cp932", "cp949", "gb18030", "big5hkscs"),
    *("mac-roman", "mac-latin2", "mac-cyrillic", "cp850", "cp852", "cp857", "cp866"),
    *("iso8859-2", "koi8-r", "euc_jis_2004"),
)
# A short name often fits several code pages equally well, and the Western one is the most common.
_WEIGHTS = {"cp1252": 3}
_ASCII_WORD_PATTERN = re.compile(rb"(?<![^\s,;])[^\0\s,;\x80-\xff]*+(?:[\s,;]|\Z)")

_INVISIBLE_PATTERN = re.compile("[\0\x1a\xad\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufeff]")
_NO_DATA_PATTERN = re.compile(r"[\W_]*|\"?sep=.\W*|```\w*\s*", re.IGNORECASE)
_CELL_END_PATTERN = re.compile(rf'(?:[^"]|"")*+"(?:[{DELIMITERS}]|$)')
_BULLET_PATTERN = re.compile(r"^(?:[-*•]|\d+[.)]) +")
# Spreadsheets save truth values in their user's language.
_TRUE_PATTERN = re.compile(
    r"true|t|yes|y|on|x|1|ja|oui|s[ií]|wahr|vrai|vero|verdade(i?)ro|waar|prawda|sant"
)
_FALSE_PATTERN = re.compile(r"false|f|no|n|off|0|nein|non|falsch|faux|falso|onwaar|fałsz|falskt")


class Row(NamedTuple):
    number: int  # of its first line
    text: str
    typed: str  # the text before its characters were normalized
    is_guessed: bool  # the file is in a code page, so the letters beyond ASCII may be wrong


def read_rows(file: IO[bytes], *, max_lines: int) -> Iterator[Row]:
    """Yields the rows that are not empty, from the file's start. Raises `Invalid`.

    The lines of a quoted multi-line cell are joined. Otherwise a word in a note could be taken for
    an entry.
    """
    pending: list[Row] = []
    for line in _read_lines(file, max_lines):
        has_odd_quote = line.text.count('"') % 2
        if pending and has_odd_quote and _CELL_END_PATTERN.match(line.text):
            lines = [*pending, line]
            yield lines[0]._replace(
                text=" ".join(part.text for part in lines),
                typed=" ".join(part.typed for part in lines),
            )
            pending = []
            continue
        if has_odd_quote or len(pending) == _MAX_CELL_LINES:
            yield from pending
            pending = []
        if pending or has_odd_quote:
            pending.append(line)
        else:
            yield line
    yield from pending


def _read_lines(file: IO[bytes], max_lines: int) -> Iterator[Row]:
    source, skipped = _decode(file), 0
    is_guessed = not source.encoding.startswith("utf")
    try:
        for number in range(1, max_lines + 2):
            typed = source.readline(MAX_LINE_LENGTH + 1)
            if not typed:
                return
            if len(typed) > MAX_LINE_LENGTH:
                raise Invalid(
                    _("must be a list as CSV; line %(line)s is too long") % {"line": number}
                )
            text = normalize(typed)
            if not _NO_DATA_PATTERN.fullmatch(text):
                yield Row(number, text.strip(" \n"), typed.strip(" \n\ufeff"), is_guessed)
            elif (skipped := skipped + len(text)) > MEGABYTE:
                raise Invalid(
                    _("has too many empty lines before line %(line)s; remove them")
                    % {"line": number}
                )
    except UnicodeError:
        raise Invalid(_("is no readable text; save it as UTF-8")) from None
    finally:
        with suppress(ValueError):  # the caller has closed the file
            source.detach()
    raise Invalid(
        _("must have at most %(limit)s lines; split it") % {"limit": format_number(max_lines)}
    )


def _decode(file: IO[bytes]) -> io.TextIOWrapper[IO[bytes]]:
    """Detects the encoding from the words that are not ASCII, which handles would outnumber."""
    import chardet  # imported lazily, because few processes ever read a list

    file.seek(0)
    sample = _ASCII_WORD_PATTERN.sub(b"", file.read(_SAMPLE_BYTES))
    guesses = chardet.detect_all(
        sample, ignore_threshold=True, compat_names=False, include_encodings=_ENCODINGS
    )
    best = max(
        guesses, key=lambda guess: guess["confidence"] * _WEIGHTS.get(guess["encoding"] or "", 1)
    )
    file.seek(0)
    return io.TextIOWrapper(file, best["encoding"] or "utf-8")


def normalize(text: str) -> str:
    return _INVISIBLE_PATTERN.sub("", to_normal_form("NFKC", text))


def split(text: str, delimiter: str = "") -> list[str]:
    """Returns at least one cell, as typed. The default delimiter is the most frequent one."""
    cells = _split_once(text, delimiter)
    is_in_one_cell = text.startswith('"') and not any(cells[1:])
    if is_in_one_cell and len(inner := _split_once(cells[0], delimiter)) > 1:
        return inner  # a spreadsheet with another delimiter had the whole line in one cell
    return cells


def _split_once(text: str, delimiter: str) -> list[str]:
    unquoted = re.sub('"[^"]*"', "", text)
    if not delimiter or delimiter not in unquoted:
        delimiter = max(DELIMITERS, key=unquoted.count)
    cells = next(csv.reader([text], delimiter=delimiter, skipinitialspace=True))
    return [cell.strip() for cell in cells] or [""]


def split_words(text: str) -> list[str]:
    """Returns the cells of a row of names and keywords, each as `to_word` does."""
    cells = split(_BULLET_PATTERN.sub("", text))
    if not any(cells[1:]):
        cells = split(cells[0])
    return [*map(to_word, cells)]


def to_word(cell: str) -> str:
    """Returns the cell in lower case, without a bullet, quotes or a formula's equals sign."""
    return _BULLET_PATTERN.sub("", normalize(cell)).lower().removeprefix("=").strip(QUOTES)


def to_title(cell: str) -> str:
    """Returns a column's title without spaces and punctuation, so that its spellings match."""
    return re.sub(r"[\s_:*.'\u2019-]", "", to_word(cell))


def read_truth(cell: str, *, default: bool = False) -> bool | None:
    """Returns `default` for an empty cell, and None for an unknown value."""
    word = to_word(cell)
    if not word:
        return default
    if _TRUE_PATTERN.fullmatch(word):
        return True
    return False if _FALSE_PATTERN.fullmatch(word) else None
