"""Turns the HTML of a Mastodon post into the text that its author typed."""

import re
from collections.abc import Mapping
from html.parser import HTMLParser
from urllib.parse import unquote

_BLOCKS = {"p", "blockquote", "pre", "ul", "ol", "div", *(f"h{level}" for level in range(1, 7))}
_HIDDEN = {"script", "style"}


def as_text(html: str, names: Mapping[str, str]) -> str:
    """`names` has each mentioned account, such as `@bob@example.org`, by its URL."""
    parser = _Parser(names)
    parser.feed(html)
    parser.close()
    return re.sub(r"\n{3,}", "\n\n", "".join(parser.pieces)).strip()


class _Parser(HTMLParser):
    def __init__(self, names: Mapping[str, str]) -> None:
        super().__init__()
        self.pieces: list[str] = []
        self._names = names
        self._link: tuple[str, int] | None = None  # its target, and the position of its text
        self._is_hidden = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "a":
            self._link = dict(attrs).get("href") or "", len(self.pieces)
        elif tag == "br":
            self.pieces.append("\n")
        elif tag == "li":
            self.pieces.append("\n- ")
        elif tag in _BLOCKS:
            self.pieces.append("\n\n")
        self._is_hidden |= tag in _HIDDEN

    def handle_endtag(self, tag: str) -> None:
        if tag == "a" and self._link:
            target, start = self._link
            self.pieces[start:] = [self._show_link("".join(self.pieces[start:]), target)]
            self._link = None
        elif tag in _BLOCKS:
            self.pieces.append("\n\n")
        self._is_hidden &= tag not in _HIDDEN

    def handle_data(self, data: str) -> None:
        if not self._is_hidden:
            self.pieces.append(data)

    def parse_marked_section(self, i: int, report: bool = True) -> int:
        """The base class raises `AssertionError` for a malformed one."""
        return self.parse_bogus_comment(i)

    def _show_link(self, text: str, target: str) -> str:
        if text.startswith("#") or not target.startswith(("https://", "http://")):
            return text
        if text.startswith("@"):
            host = target.split("/")[2]
            return self._names.get(target) or (text if "@" in text[1:] else f"{text}@{host}")
        is_url = unquote(text.rstrip("…")) in unquote(target)
        return target if is_url else f"{text} ({target})"
