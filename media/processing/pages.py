"""Reads the title, the description and the picture's URL of a stranger's HTML page."""

import re
from pathlib import Path

import webencodings
from selectolax.lexbor import LexborHTMLParser

from common.text.invisible import to_line

from .results import Page

MAX_TITLE_LENGTH = 200
MAX_DESCRIPTION_LENGTH = 300
_MAX_URL_LENGTH = 2000
_CHARSET = re.compile(r"""charset\s*=\s*["']?([\w.:-]+)""", re.IGNORECASE)


def read(source: Path, charset: str) -> Page:
    """`charset` is that of the HTTP header, or empty."""
    document = _parse(source.read_bytes(), charset)
    tags: dict[str, str] = {}
    for meta in document.css("meta[content]"):
        content = (meta.attributes["content"] or "").strip()
        for name in filter(None, map(meta.attributes.get, ("property", "name"))):
            if content:
                tags.setdefault(name.strip().lower(), content)
    # An SVG in the page may have a title, too.
    element = document.css_first("title:not(svg title)")
    titles = [tags.get("og:title"), tags.get("twitter:title"), element.text() if element else None]
    descriptions = [tags.get(f"{prefix}description") for prefix in ("og:", "twitter:", "")]
    images = (
        "og:image",
        "og:image:secure_url",
        "og:image:url",
        "twitter:image",
        "twitter:image:src",
    )
    image = next(filter(None, map(tags.get, images)), "")
    base = document.css_first("base[href]")
    return Page(
        title=_first_line(titles, MAX_TITLE_LENGTH),
        description=_first_line(descriptions, MAX_DESCRIPTION_LENGTH),
        image=image if len(image) <= _MAX_URL_LENGTH else "",
        base=(base.attributes["href"] or "")[:_MAX_URL_LENGTH] if base else "",
    )


def _parse(data: bytes, charset: str) -> LexborHTMLParser:
    """A byte order mark decides the charset, or else the header, a meta tag, or UTF-8."""
    named = webencodings.lookup(charset)
    text, _ = webencodings.decode(data, named or webencodings.UTF8)
    document = LexborHTMLParser(text)
    if named is None and (declared := _find_declared(document)):
        return LexborHTMLParser(webencodings.decode(data, declared)[0])
    return document


def _find_declared(document: LexborHTMLParser) -> webencodings.Encoding | None:
    """None also for UTF-8. A tag that could be read as ASCII cannot be right about UTF-16."""
    for meta in document.css('meta[charset], meta[http-equiv="content-type" i]'):
        within = _CHARSET.search(meta.attributes.get("content") or "")
        label = meta.attributes.get("charset") or (within[1] if within else "")
        if encoding := webencodings.lookup(label):
            return None if encoding.name.startswith("utf-") else encoding
    return None


def _first_line(texts: list[str | None], length: int) -> str:
    line = next(filter(None, map(to_line, filter(None, texts))), "")
    return line if len(line) <= length else f"{line[: length - 1].rstrip()}…"
