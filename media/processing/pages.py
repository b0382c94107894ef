"""Reads the title, the description and the picture's URL of a stranger's HTML page."""

import html
import re
from collections.abc import Iterable, Iterator
from html.entities import html5
from pathlib import Path

import webencodings
from selectolax.lexbor import LexborHTMLParser

from common.text.invisible import to_line

from .results import Page

MAX_TITLE_LENGTH = 200
MAX_DESCRIPTION_LENGTH = 300
_MAX_URL_LENGTH = 2000
_CHARSET = re.compile(r"""charset\s*=\s*["']?([\w.:-]+)""", re.IGNORECASE)

_MAX_TAG_LENGTH = 20_000
_MAX_EXCERPT_LENGTH = 100_000
# A comment, or a start tag and its name. Each also ends with the text, so the search is linear.
_TAG = re.compile(
    r"<!(?=--).*?(?:--!?>|\Z)"
    r"""|<([a-z][^\s/>]*)(?:[^>=]+|=\s*(?:"[^"]*"?|'[^']*'?)?)*+>?""",
    re.IGNORECASE | re.DOTALL | re.ASCII,
)
_USEFUL_META = re.compile("title|description|image|charset", re.IGNORECASE)
# The tags within these elements do not describe the page. An SVG may have a title, too.
_END_TAGS = {
    name: re.compile(rf"</{name}[\s/>]|\Z", re.IGNORECASE | re.ASCII)
    for name in ("title", "script", "style", "noscript", "textarea", "template", "svg")
}

_ENTITY = re.compile(r"&(?:#[0-9]{1,7}|#[xX][0-9a-fA-F]{1,6}|([a-zA-Z0-9]+));")
_BLOCKS = "p|br|hr|div|h[1-6]|ul|ol|li|blockquote|pre|figure|figcaption|table|tbody|tr|td|th"
_ELEMENTS = f"{_BLOCKS}|a|b|i|u|s|em|strong|span|code|small|sub|sup|font|img"
# A site may cut its description within a tag.
_TEXT_TAG = re.compile(rf"</?(?:({_BLOCKS})|{_ELEMENTS})(?:[\s/][^<>]*)?(?:>|\Z)", re.IGNORECASE)
# A start tag within a sentence is no evidence of HTML, as in "The <p> element".
_SIGN_OF_HTML = re.compile(
    rf"\A<(?:{_ELEMENTS})>|</(?:{_ELEMENTS})>|<br ?/?>|<(?:{_ELEMENTS})\s+[\w-]+=[\"']",
    re.IGNORECASE,
)


def read(source: Path, charset: str) -> Page:
    """`charset` is that of the HTTP header, or empty."""
    document = _parse(source.read_bytes(), charset)
    tags: dict[str, str] = {}
    for meta in document.css("meta[content]"):
        content = (meta.attributes["content"] or "").strip()
        for name in filter(None, map(meta.attributes.get, ("property", "name"))):
            if content:
                tags.setdefault(name.strip().lower(), content)
    element = document.css_first("title")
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
        title=_first_line(map(_unescape, filter(None, titles)), MAX_TITLE_LENGTH),
        description=_first_line(map(_to_text, filter(None, descriptions)), MAX_DESCRIPTION_LENGTH),
        image=image if len(image) <= _MAX_URL_LENGTH else "",
        base=(base.attributes["href"] or "")[:_MAX_URL_LENGTH] if base else "",
    )


def _parse(data: bytes, charset: str) -> LexborHTMLParser:
    """A byte order mark decides the charset, or else the header, a meta tag, or UTF-8."""
    named = webencodings.lookup(charset)
    text, _ = webencodings.decode(data, named or webencodings.UTF8)
    document = _parse_excerpt(text)
    if named is None and (declared := _find_declared(document)):
        return _parse_excerpt(webencodings.decode(data, declared)[0])
    return document


def _parse_excerpt(text: str) -> LexborHTMLParser:
    """The tree of a whole page takes 20 times its size, and that of a contrived one gigabytes."""
    excerpt = ""
    for element in _find_elements(text):
        if len(excerpt) + len(element) > _MAX_EXCERPT_LENGTH:
            break
        excerpt += element
    return LexborHTMLParser(excerpt)


def _find_elements(text: str) -> Iterator[str]:
    """The source of each element that `read` may need."""
    position = 0
    while tag := _TAG.search(text, position):
        name, position = (tag[1] or "").lower(), tag.end()
        if name in _END_TAGS and not (name == "svg" and tag[0].endswith("/>")):
            end = _END_TAGS[name].search(text, position)
            assert end is not None  # it also matches the end of the text
            if name == "title":
                yield f"<title>{text[position : end.start()][:_MAX_TAG_LENGTH]}</title>"
            position = end.end()
        elif len(tag[0]) <= _MAX_TAG_LENGTH and (
            name == "base" or (name == "meta" and _USEFUL_META.search(tag[0]))
        ):
            yield tag[0]


def _find_declared(document: LexborHTMLParser) -> webencodings.Encoding | None:
    """None also for UTF-8. A tag that could be read as ASCII cannot be right about UTF-16."""
    for meta in document.css('meta[charset], meta[http-equiv="content-type" i]'):
        within = _CHARSET.search(meta.attributes.get("content") or "")
        label = meta.attributes.get("charset") or (within[1] if within else "")
        if encoding := webencodings.lookup(label):
            return None if encoding.name.startswith("utf-") else encoding
    return None


def _unescape(text: str) -> str:
    """Decodes the entities of a text that was escaped twice. The `&copy=1` of a URL stays."""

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


def _first_line(texts: Iterable[str], length: int) -> str:
    line = next(filter(None, map(to_line, texts)), "")
    return line if len(line) <= length else f"{line[: length - 1].rstrip()}…"
