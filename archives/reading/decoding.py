"""Decodes text files as editors and spreadsheets save them."""

import io
import json
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import IO

from django.utils.translation import gettext as _

from archives.reading.records import Unreadable

_UNDECODED_PATTERN = re.compile("[\udc80-\udcff]+")


@contextmanager
def as_text(file: IO[bytes]) -> Iterator[IO[str]]:
    """Reads UTF-8, -16 and -32 from the start, with any line ends. Leaves the file open.

    Bytes that cannot be decoded, as from a legacy code page, become surrogates: see
    `as_windows_1252`.
    """
    file.seek(0)
    encoding = json.detect_encoding(file.read(4))
    file.seek(0)
    text = io.TextIOWrapper(file, encoding, errors="surrogateescape")
    try:
        yield text
    except UnicodeError:
        raise Unreadable(_("is no readable text; save it as UTF-8")) from None
    finally:
        with suppress(ValueError):  # the caller has closed the file
            text.detach()


def has_undecoded_bytes(text: str) -> bool:
    return bool(_UNDECODED_PATTERN.search(text))


def as_windows_1252(text: str) -> str:
    """Reads the bytes that were not valid UTF-8 as Windows-1252."""
    return _UNDECODED_PATTERN.sub(
        lambda run: run[0].encode(errors="surrogateescape").decode("cp1252", "replace"), text
    )
