"""Turns the HTML of another server's post into the text that its author typed.

The time is linear in the length. `html.parser` is not used, because it turns `&region=` in a URL
into `®ion=`. A parser that builds a tree takes quadratic time for nested tags.
"""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from html import unescape
from html.entities import html5
from unicodedata import category

from common.text.html_links import URL_END, LinkFormatter, separate_urls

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
# Without its semicolon, a name must not look like a URL's parameter, as in `&copy=1`.
_REFERENCE_PATTERN = re.compile(
    r"&(?:#[0-9]++;?|#x[0-9a-f]++;?|(?P<name>[a-z0-9]++(?:;|(?![=_]))))", re.ASCII | re.IGNORECASE
)
_SHORTCODE_PATTERN = re.compile(r":[\w@.+-]++:")
_SIMPLE_EXPONENT_PATTERN = re.compile(r"[-+\u2212]?\w++|.")
_SPACES = " \t\n\r\f"  # HTML's white space
_LIST_TAGS = {"ul", "ol"}
_BLOCK_TAGS = {
    *("p", "blockquote", "pre", "div", "hr", "table", "dl", "details", "figure", "address"),
    *("article", "section", "header", "footer", "aside", "main", "nav"),
    *(f"h{level}" for level in range(1, 7)),
    *_LIST_TAGS,
}
_LINE_TAGS = {"li", "tr", "caption", "dt", "dd", "summary", "figcaption"}
_CELL_TAGS = {"td", "th"}
_SEPARATING_TAGS = {"br", *_BLOCK_TAGS, *_LINE_TAGS, *_CELL_TAGS}
_KNOWN_TAGS = {
    *("a", "abbr", "b", "bdi", "bdo", "cite", "code", "del", "em", "font", "i", "img", "ins"),
    *("kbd", "mark", "q", "rp", "rt", "ruby", "s", "small", "span", "strike", "strong", "sub"),
    *("sup", "time", "u", "wbr", "thead", "tbody", "tfoot", "script", "style"),
    *_SEPARATING_TAGS,
}
_UNKNOWN_TAG_PATTERN = re.compile(
    rf"<(?!/?(?:{'|'.join(sorted(_KNOWN_TAGS))})[\s/>])", re.ASCII | re.IGNORECASE
)
_MAX_EMOJI_LENGTH = 10  # in code points
_SYNONYMS = {"s": "del", "strike": "del"}
# Elements that are nested deeper than this are not formatted, because each level copies the text
# inside it.
_MAX_DEPTHS = {"a": 1, "del": 1, "sup": 1, "blockquote": 3}
_MAX_INDENTS = 4  # limited because every item of a nested list repeats them


def as_text(html: str, names: Mapping[str, str], hashtags: Collection[str] = ()) -> str:
    """Converts HTML to plain text. Quotations, strikethrough and lists get Markdown's syntax.

    `names` maps the URL of each mentioned account to its handle, such as `@bob@example.org`, or to
    "". `hashtags` has the names and the URLs of the post's hashtags. Any other link keeps its URL,
    unless its class makes it a mention or a hashtag.
    """
    html = _HUGE_REFERENCE_PATTERN.sub("\ufffd", html.replace(URL_END, ""))
    writer = _Writer(LinkFormatter(names, hashtags))
    position = 0
    for markup in _MARKUP_PATTERN.finditer(html):
        if markup["unclosed"] is not None:
            break
        tag = (markup["tag"] or "").lower()
        tag = _SYNONYMS.get(tag, tag)
        writer.add_text(html[position : markup.start()], is_last=tag in _SEPARATING_TAGS)
        position = markup.end()
        if markup["slash"]:
            writer.close(tag)
        elif tag:
            writer.open(tag, _read_attributes(markup["attributes"]))
    writer.add_text(html[position:], is_last=True)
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


def escape_unknown_tags(html: str) -> str:
    """Prepares a value that may be HTML or plain text, so that `<spoilers>` stays text."""
    return _UNKNOWN_TAG_PATTERN.sub("&lt;", html)


def is_emoji(image: Mapping[str, str]) -> bool:
    """Returns whether an `<img>` with these attributes is written as its alt text."""
    has_class = any(word in image.get("class", "") for word in ("emoji", "smiley"))
    alt = image.get("alt", "")
    is_symbol = (
        0 < len(alt) <= _MAX_EMOJI_LENGTH and category(alt[0]) == "So" and not re.search(r"\w", alt)
    )
    return has_class or is_symbol or bool(_SHORTCODE_PATTERN.fullmatch(alt))


@dataclass(slots=True)
class _Span:
    """An open element whose text is rewritten at its end."""

    tag: str
    start: int  # the index of its first piece
    attributes: Mapping[str, str]
    num_nested: int = 0  # open elements of the same tag that are too deep for a span


@dataclass(slots=True)
class _List:
    number: int | None  # the next item's number; None for bullets
    step: int = 1


class _Writer:
    def __init__(self, links: LinkFormatter) -> None:
        self._links = links
        self._pieces: list[str] = []  # none is empty
        self._spans: list[_Span] = []
        self._lists: list[_List] = []
        self._is_item_empty = False  # an item's or a cell's text starts on the line of its sign
        self._has_cells = False  # in the current row
        self._is_preformatted = False

    def add_text(self, html: str, *, is_last: bool) -> None:
        """Adds text without the source's layout around it. `is_last` means in its line or cell."""
        if is_last and not self._is_preformatted:
            html = html.rstrip(_SPACES)
        words = html.lstrip(_SPACES)
        has_source_break = "\n" in html[: len(html) - len(words)] and not self._is_preformatted
        if self._is_item_empty or (has_source_break and self._is_line_start()):
            html = words
        self._write(_unescape(html))

    def open(self, tag: str, attributes: Mapping[str, str]) -> None:
        if not self._is_item_empty or tag in ("li", "tr"):
            self._separate(tag)
        if tag == "a":
            self._close_span(tag)  # links do not nest
        elif tag == "br":
            self._pieces.append("\n")
        elif tag == "img" and is_emoji(attributes):
            self._write(attributes.get("alt", ""))
        elif tag == "pre":
            self._is_preformatted = True
        elif tag == "li":
            self._open_item(attributes)
        elif tag in _LIST_TAGS:
            self._open_list(tag, attributes)
        elif tag in ("table", "tr"):
            self._has_cells = False
        elif tag in _CELL_TAGS:
            self._open_cell()

        if tag in _MAX_DEPTHS:
            self._open_span(tag, attributes)

    def close(self, tag: str) -> None:
        self._close_span(tag)
        if tag in _LIST_TAGS and self._lists:
            self._lists.pop()
        elif tag == "pre":
            self._is_preformatted = False
        if tag in _SEPARATING_TAGS:
            self._separate(tag)
            self._is_item_empty = False

    def finish(self) -> str:
        while self._spans:
            self._rewrite(self._spans.pop())
        return _tidy(separate_urls("".join(self._pieces)))

    def _write(self, text: str) -> None:
        if text:
            self._pieces.append(text)
            self._is_item_empty = False

    def _is_line_start(self) -> bool:
        return not self._pieces or self._pieces[-1].endswith("\n")

    def _separate(self, tag: str) -> None:
        """Ends the line or the paragraph at the start or the end of an element."""
        if tag in _LINE_TAGS or (tag in _LIST_TAGS and self._lists):
            if not self._is_line_start():
                self._pieces.append("\n")
        elif tag in _BLOCK_TAGS:
            self._pieces.append("\n\n")

    def _open_list(self, tag: str, attributes: Mapping[str, str]) -> None:
        if tag == "ul":
            self._lists.append(_List(None))
            return
        start = _find_number(attributes.get("start", ""))
        step = -1 if "reversed" in attributes and start is not None else 1
        self._lists.append(_List(1 if start is None else start, step))

    def _open_item(self, attributes: Mapping[str, str]) -> None:
        self._is_item_empty = True
        items = self._lists[-1] if self._lists else _List(None)
        indent = "  " * min(len(self._lists) - 1, _MAX_INDENTS)
        if items.number is None:
            self._pieces.append(f"{indent}- ")
            return
        value = _find_number(attributes.get("value", ""))
        number = items.number if value is None else value
        self._pieces.append(f"{indent}{number}. ")
        items.number = number + items.step

    def _open_cell(self) -> None:
        if self._has_cells:
            while self._pieces and self._pieces[-1] == "\n\n" and not self._spans:
                self._pieces.pop()  # the previous cell has ended with a paragraph
            self._pieces.append("| " if self._is_line_start() else " | ")
        self._has_cells = self._is_item_empty = True

    def _open_span(self, tag: str, attributes: Mapping[str, str]) -> None:
        outer = [span for span in self._spans if span.tag == tag]
        if len(outer) < _MAX_DEPTHS[tag]:
            self._spans.append(_Span(tag, len(self._pieces), attributes))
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
        del self._pieces[span.start :]
        if span.tag == "a":
            previous_text = self._pieces[-1] if self._pieces else ""
            text = self._links.format(text, span.attributes, after=previous_text)
        elif span.tag == "sup":
            text = _format_superscript(text)
        else:
            text = _format_deletion(text) if span.tag == "del" else _format_quotation(text)
        self._write(text)


def _format_superscript(text: str) -> str:
    words = text.strip()
    if not words:
        return text
    exponent = words if _SIMPLE_EXPONENT_PATTERN.fullmatch(words) else f"({words})"
    return text.replace(words, f"^{exponent}", 1)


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


def _unescape(html: str) -> str:
    """Works like `unescape`, which would also read the `&reg` of `&region`."""

    def read(reference: re.Match[str]) -> str:
        name = reference["name"]
        return html5.get(name, reference[0]) if name else unescape(reference[0])

    return _REFERENCE_PATTERN.sub(read, html)


def _read_attributes(source: str) -> dict[str, str]:
    return {
        name.lower(): _unescape("".join(value))
        for name, *value in _ATTRIBUTE_PATTERN.findall(source)
    }


def _find_number(text: str) -> int | None:
    return int(text) if _NUMBER_PATTERN.fullmatch(text) else None
