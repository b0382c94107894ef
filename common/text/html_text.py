"""Turns the HTML of a Mastodon post into the text that its author typed.

The time is linear in the length. `html.parser` is not used, because it takes quadratic time for
unclosed tags. A parser that builds a tree takes quadratic time for nested ones.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from html import unescape
from urllib.parse import unquote

# Each alternative also matches at the end of the text, so unclosed markup is scanned only once.
_MARKUP_PATTERN = re.compile(
    r"""
    <!--.*?(?:-->|\Z)
    | <(?P<hidden>script|style)(?=[\s/>]).*?(?:</(?P=hidden)\s*+>|\Z)
    | (?:
        <(?P<slash>/?)(?P<tag>[a-z][^\s/>]*+)
        (?P<attributes>(?:=\s*+"[^"]*+"|=\s*+'[^']*+'|[^>])*+)
        | <[!?/][^>]*+
    ) (?:>|(?P<unclosed>\Z))
    """,
    re.ASCII | re.DOTALL | re.IGNORECASE | re.VERBOSE,
)
_ATTRIBUTE_PATTERN = re.compile(r"""([^\s/=]++)(?:\s*+=\s*+(?:"([^"]*+)"|'([^']*+)'|(\S*+)))?""")
_NUMBER_PATTERN = re.compile(r"-?[0-9]{1,9}")
# No character has such a number, and `unescape` raises an error for one with thousands of digits.
_HUGE_REFERENCE_PATTERN = re.compile(r"&#[0-9]{20,};?")
_BLOCK_TAGS = {"p", "blockquote", "pre", "ul", "ol", "div", *(f"h{level}" for level in range(1, 7))}
_SYNONYMS = {"s": "del", "strike": "del"}
# Elements that are nested deeper than this are not formatted, because each level copies the text
# inside it.
_MAX_DEPTHS = {"a": 1, "del": 1, "blockquote": 3}
_MAX_NAME_LENGTH = 320  # limited because every link to a mentioned account repeats its name


def as_text(html: str, names: Mapping[str, str]) -> str:
    """Converts HTML to plain text. Quotations, strikethrough and lists get Markdown's syntax.

    `names` maps the URL of each mentioned account to its handle, such as `@bob@example.org`.
    """
    html = _HUGE_REFERENCE_PATTERN.sub("\ufffd", html)
    writer = _Writer(names)
    position = 0
    for markup in _MARKUP_PATTERN.finditer(html):
        if markup["unclosed"] is not None:
            break
        writer.add_text(html[position : markup.start()])
        position = markup.end()
        tag = (markup["tag"] or "").lower()
        tag = _SYNONYMS.get(tag, tag)
        if markup["slash"]:
            writer.close(tag)
        elif tag:
            writer.open(tag, _read_attributes(markup["attributes"]))
    writer.add_text(html[position:])
    return writer.finish()


def truncate(html: str, *, max_length: int, max_tags: int) -> str:
    """Returns the beginning of long HTML. It never ends in half a tag, which would become text."""
    for index, markup in enumerate(_MARKUP_PATTERN.finditer(html, 0, max_length)):
        if index == max_tags or (markup["unclosed"] is not None and len(html) > max_length):
            return html[: markup.start()]
    return html[:max_length]


def list_tags(html: str, *names: str) -> list[dict[str, str]]:
    """Returns the attributes of each opening tag with one of these names."""
    return [
        _read_attributes(_HUGE_REFERENCE_PATTERN.sub("\ufffd", markup["attributes"]))
        for markup in _MARKUP_PATTERN.finditer(html)
        if (markup["tag"] or "").lower() in names and not markup["slash"]
    ]


@dataclass(slots=True)
class _Span:
    """An open element whose text is rewritten at its end."""

    tag: str
    start: int  # the index of its first piece
    target: str  # a link's URL
    num_nested: int = 0  # open elements of the same tag that are too deep for a span


@dataclass(slots=True)
class _List:
    number: int | None  # the next item's number; None for bullets
    step: int = 1


class _Writer:
    def __init__(self, names: Mapping[str, str]) -> None:
        # A mention links to the account's profile page, whose URL may differ from the URL in
        # `names`. So the handles are also indexed by `username@host`.
        self._names = {
            f"{name.split('@')[1]}@{url.split('/')[2]}".lower(): name
            for url, name in names.items()
            if url.startswith(("https://", "http://")) and name.count("@") == 2
        } | dict(names)
        self._pieces: list[str] = []
        self._spans: list[_Span] = []
        self._lists: list[_List] = []
        self._is_item_empty = False  # an item's text starts on the line of its number

    def add_text(self, html: str) -> None:
        if text := unescape(html.lstrip() if self._is_item_empty else html):
            self._pieces.append(text)
            self._is_item_empty = False

    def open(self, tag: str, attributes: Mapping[str, str]) -> None:
        if tag == "a":
            self._close_span(tag)  # links do not nest
        elif tag == "br":
            self._pieces.append("\n")
        elif tag == "li":
            self._open_item(attributes)
        elif tag == "ul":
            self._lists.append(_List(None))
        elif tag == "ol":
            start = _find_number(attributes.get("start", ""))
            step = -1 if "reversed" in attributes and start is not None else 1
            self._lists.append(_List(1 if start is None else start, step))

        if tag in _BLOCK_TAGS and not self._is_item_empty:
            self._pieces.append("\n\n")
        if tag in _MAX_DEPTHS:
            self._open_span(tag, attributes.get("href", ""))

    def close(self, tag: str) -> None:
        self._close_span(tag)
        if tag in ("ul", "ol") and self._lists:
            self._lists.pop()
        if tag in _BLOCK_TAGS:
            self._pieces.append("\n\n")
            self._is_item_empty = False

    def finish(self) -> str:
        while self._spans:
            self._rewrite(self._spans.pop())
        return _tidy("".join(self._pieces))

    def _open_item(self, attributes: Mapping[str, str]) -> None:
        self._is_item_empty = True
        items = self._lists[-1] if self._lists else _List(None)
        if items.number is None:
            self._pieces.append("\n- ")
            return
        value = _find_number(attributes.get("value", ""))
        number = items.number if value is None else value
        self._pieces.append(f"\n{number}. ")
        items.number = number + items.step

    def _open_span(self, tag: str, target: str) -> None:
        outer = [span for span in self._spans if span.tag == tag]
        if len(outer) < _MAX_DEPTHS[tag]:
            self._spans.append(_Span(tag, len(self._pieces), target))
        else:
            outer[-1].num_nested += 1

    def _close_span(self, tag: str) -> None:
        """Closes the tag's innermost span, and any spans that were left open inside it."""
        span = next((span for span in reversed(self._spans) if span.tag == tag), None)
        if span is None:
            return
        if span.num_nested:
            span.num_nested -= 1
            return
        while self._spans[-1] is not span:
            self._rewrite(self._spans.pop())
        self._rewrite(self._spans.pop())

    def _rewrite(self, span: _Span) -> None:
        text = "".join(self._pieces[span.start :])
        if span.tag == "a":
            text = self._format_link(text, span.target)
        else:
            text = _format_deletion(text) if span.tag == "del" else _format_quotation(text)
        self._pieces[span.start :] = [text]

    def _format_link(self, text: str, target: str) -> str:
        if text.startswith("#") or not target.startswith(("https://", "http://")):
            return text
        if text.startswith("@"):
            on_web_host = text if "@" in text[1:] else f"{text}@{target.split('/')[2]}"
            name = self._names.get(target) or self._names.get(on_web_host[1:].lower(), "")
            return name if 0 < len(name) <= _MAX_NAME_LENGTH else on_web_host
        is_url = unquote(text.rstrip("…")) in unquote(target)
        return target if is_url else f"{text} ({target})"


def _format_quotation(text: str) -> str:
    return "\n".join(f"> {line}".rstrip() for line in _tidy(text).splitlines())


def _format_deletion(text: str) -> str:
    """Wraps the text in `~~`. Spaces keep the tildes from becoming part of a URL in the text."""
    words = text.strip()
    if not words:
        return text
    gap = " " if "://" in words else ""
    return text.replace(words, f"~~{gap}{words}{gap}~~", 1)


def _tidy(text: str) -> str:
    return re.sub(r"\n{3,}", "\n\n", text).strip()


def _read_attributes(source: str) -> dict[str, str]:
    return {
        name.lower(): unescape("".join(value))
        for name, *value in _ATTRIBUTE_PATTERN.findall(source)
    }


def _find_number(text: str) -> int | None:
    return int(text) if _NUMBER_PATTERN.fullmatch(text) else None
