"""Turns the texts of other servers into bounded plain text."""

import re
from collections.abc import Collection, Mapping
from html import unescape
from html.entities import html5

from common.text import html_text
from common.text.cutting import cut
from common.text.invisible import to_line
from common.text.storable import storable

_MAX_SHORT_LENGTH = 4000  # many times the texts that a profile or a title keeps
_MAX_TAGS = 2000
# Control characters, and the characters that change the direction of the text after them.
_CONTROLS = re.compile("[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]")
_ENTITY = re.compile(r"&(#[0-9]{1,7};|#[xX][0-9a-fA-F]{1,6};|\w{2,32};)")


def truncate(html: str, max_length: int = _MAX_SHORT_LENGTH) -> str:
    return html_text.truncate(html, max_length=max_length, max_tags=_MAX_TAGS)


def from_html(html: str, names: Mapping[str, str], hashtags: Collection[str] = ()) -> str:
    return clean(html_text.as_text(html, names, hashtags))


def from_short_html(html: str) -> str:
    return from_html(truncate(html), {})


def is_blank(html: str) -> bool:
    """Returns whether the HTML shows nothing, as `<br>` does."""
    return truncate(html) == html and not (
        to_line(from_html(html, {})) or html_text.list_tags(html, "img", "audio", "video")
    )


def from_summary(summary: str) -> str:
    """Reads a post's summary, which some servers write as HTML and others as plain text."""
    return from_short_html(html_text.escape_unknown_tags(summary[: _MAX_SHORT_LENGTH + 1]))


def clean(text: str) -> str:
    return _CONTROLS.sub("", storable(text)).strip()


def from_name(name: str, max_length: int) -> str:
    """Reads a name or a title. It is plain text, but some servers write entities into it."""

    def decode(entity: re.Match[str]) -> str:
        return unescape(entity[0]) if "#" in entity[0] else html5.get(entity[1], entity[0])

    return as_line(_ENTITY.sub(decode, name[:_MAX_SHORT_LENGTH]), max_length)


def as_line(text: str, max_length: int) -> str:
    return cut(to_line(storable(text[:_MAX_SHORT_LENGTH])), max_length)
