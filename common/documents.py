"""The accepted types of documents, and the names of documents and sounds."""

import re
import unicodedata

from common.limits.media import MAX_NAME_LENGTH

ROUTE = "documents/"
_OFFICE, _OPEN = (
    "application/vnd.openxmlformats-officedocument",
    "application/vnd.oasis.opendocument",
)
CONTENT_TYPES = {
    ".pdf": "application/pdf",
    ".docx": f"{_OFFICE}.wordprocessingml.document",
    ".xlsx": f"{_OFFICE}.spreadsheetml.sheet",
    ".pptx": f"{_OFFICE}.presentationml.presentation",
    ".odt": f"{_OPEN}.text",
    ".ods": f"{_OPEN}.spreadsheet",
    ".odp": f"{_OPEN}.presentation",
    ".txt": "text/plain",
    ".csv": "text/csv",
    ".ics": "text/calendar",
}

_EXTENSION_PATTERN = re.compile(r"\.[A-Za-z][A-Za-z0-9]{1,3}\Z")
# Control characters, line separators, surrogates, and the characters that change the direction of
# text, with which a name could appear to have another extension.
_UNWANTED_PATTERN = re.compile(
    "[\x00-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ud800-\udfff\ufffe\uffff]"
)


def extension_of(file_name: str) -> str:
    """Returns the extension in lower case and with its dot, or an empty string."""
    match = _EXTENSION_PATTERN.search(_clean(file_name))
    return match[0].lower() if match else ""


def make_name(file_name: str, extension: str) -> str:
    """Returns the name to store for an uploaded file, whose content has this extension."""
    stem = _EXTENSION_PATTERN.sub("", _clean(file_name))[:MAX_NAME_LENGTH].strip(" .")
    return f"{stem or 'file'}{extension}"


def as_words(name: str) -> str:
    """Returns a name for searches and muted words, which would miss a word next to `_`."""
    return re.sub(r"[_.-]", " ", name)


def _clean(file_name: str) -> str:
    last_part = re.split(r"[/\\]", file_name)[-1]
    # macOS stores an accent apart from its letter.
    return unicodedata.normalize("NFC", _UNWANTED_PATTERN.sub("", last_part)).strip()
