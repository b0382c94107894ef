"""Chooses the title and the description of a link preview among untrusted texts."""

import html
import re
from collections.abc import Collection, Iterable, Iterator
from html.entities import html5

from common.text.invisible import to_line

MAX_TITLE_LENGTH = 200
MAX_DESCRIPTION_LENGTH = 300

_ENTITY = re.compile(r"&(?:#[0-9]{1,7}|#[xX][0-9a-fA-F]{1,6}|([a-zA-Z0-9]+));")
_BLOCKS = "p|br|hr|div|h[1-6]|ul|ol|li|blockquote|pre|figure|figcaption|table|tbody|tr|td|th"
_ELEMENTS = f"{_BLOCKS}|a|b|i|u|s|em|strong|span|code|small|sub|sup|font|img"
# This also matches an unclosed tag at the end, because a site may truncate its description there.
_TEXT_TAG = re.compile(rf"</?(?:({_BLOCKS})|{_ELEMENTS})(?:[\s/][^<>]*)?(?:>|\Z)", re.IGNORECASE)
# A start tag within a sentence is no evidence of HTML, as in "The <p> element".
_SIGN_OF_HTML = re.compile(
    rf"\A<(?:{_ELEMENTS})>|</(?:{_ELEMENTS})>|<br ?/?>|<(?:{_ELEMENTS})\s+[\w-]+=[\"']",
    re.IGNORECASE,
)
# A decoder leaves U+FFFD where the charset was wrong. JSON can contain a lone surrogate.
_UNDECODED = re.compile("[\ufffd\ud800-\udfff]")

_SEPARATORS = "-|:·•»\u2013\u2014"
# These patterns match placeholder titles that JavaScript would later complete, such as "-
# VideoSite".
_NAME = r"\S+(?: \S+){0,2}"
_PLACEHOLDER = re.compile(
    rf"[{_SEPARATORS}](?: {_NAME})?|{_NAME} [{_SEPARATORS}]|https?://\S+"
    r"|(?:redirecting|loading|just a moment)\W*",
    re.IGNORECASE,
)


def choose_title(texts: Iterable[str], site_names: Collection[str] = ()) -> str:
    """Returns the first text that is more than a placeholder or one of the site's names."""
    names = {to_line(_unescape(name)).casefold() for name in site_names}
    for line in _to_lines(map(_unescape, texts), MAX_TITLE_LENGTH):
        is_name = line.strip(f" {_SEPARATORS}").casefold() in names
        if not is_name and not _PLACEHOLDER.fullmatch(line):
            return line
    return ""


def choose_description(texts: Iterable[str]) -> str:
    return next(_to_lines(map(_to_text, texts), MAX_DESCRIPTION_LENGTH), "")


def _unescape(text: str) -> str:
    """Decodes the entities of a text that was escaped twice. Keeps `&copy=1` in a URL."""

    def decode(entity: re.Match[str]) -> str:
        return html5.get(f"{entity[1]};", entity[0]) if entity[1] else html.unescape(entity[0])

    return _ENTITY.sub(decode, text)


def _to_text(description: str) -> str:
    """Makes plain text of a description that may be HTML, or HTML that was escaped twice."""
    if not _SIGN_OF_HTML.search(description):
        description = _unescape(description)
    if not _SIGN_OF_HTML.search(description):
        return description
    return _unescape(_TEXT_TAG.sub(lambda tag: " " if tag[1] else "", description))


def _to_lines(texts: Iterable[str], length: int) -> Iterator[str]:
    for line in filter(None, map(to_line, texts)):
        short_line = line if len(line) <= length else f"{line[: length - 1].rstrip()}…"
        if not _UNDECODED.search(short_line):
            yield short_line
