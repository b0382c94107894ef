"""Normalizes and compares line breaks, which browsers change when they submit a form."""

import re

_BREAK = re.compile("\r\n?|\n")


def with_lf(text: str) -> str:
    """Replaces CRLF by LF. Browsers' forms send line breaks as CRLF, and their scripts as LF."""
    return text.replace("\r\n", "\n")


def have_same_lines(text: str, other_text: str) -> bool:
    return _BREAK.split(text) == _BREAK.split(other_text)


def in_one_line(text: str) -> str:
    """Removes the line breaks, as a browser does in a single-line input."""
    return _BREAK.sub("", text)
