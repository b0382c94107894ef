"""Renders the Markdown of site pages and announcements. HTML in it stays text."""

import re
from functools import lru_cache

from jinja2.utils import urlize
from markdown_it import MarkdownIt
from markdown_it.token import Token

HELP_TEXT = (
    "Markdown: # Heading, - list item, **bold**, *italic*, [name](https://example.com). "
    "Web and e-mail addresses become links. HTML and images are not supported."
)

_MAX_MEMOIZED = 64  # more than the pages and the current announcements together
_ALLOWED_URL_PATTERN = re.compile(r"https?://|mailto:|tel:|/|#", re.IGNORECASE)


class _Parser(MarkdownIt):
    def validateLink(self, url: str) -> bool:
        return bool(_ALLOWED_URL_PATTERN.match(url))


_parser = _Parser("commonmark", {"html": False, "breaks": True, "xhtmlOut": False}).disable("image")


@lru_cache(_MAX_MEMOIZED)
def render(text: str) -> str:
    """Returns safe HTML. Headings move one level down, because the page has the `h1`."""
    tokens = _parser.parse(text)
    for token in tokens:
        if token.type in ("heading_open", "heading_close"):
            token.tag = f"h{min(int(token.tag[1]) + 1, 6)}"
        if token.level == 0 and token.type.endswith("_open"):
            token.attrSet("dir", "auto")
        _link_bare_urls(token.children or [])
    return str(_parser.renderer.render(tokens, _parser.options, {})).strip()


@lru_cache(_MAX_MEMOIZED)
def list_rules(text: str) -> tuple[str, ...]:
    """Returns the plain text of each list item. Without a list, it returns each paragraph."""
    items: list[list[str]] = []
    paragraphs: list[str] = []
    block_tag = ""
    for token in _parser.parse(text):
        if token.level == 0:
            block_tag = token.tag
        elif token.level == 1 and token.type == "list_item_open":
            items.append([])
        elif token.children and block_tag in ("ul", "ol"):
            items[-1].append(_to_plain_text(token.children))
        elif token.children and block_tag == "p":
            paragraphs.append(_to_plain_text(token.children))
    return tuple("\n".join(lines) for lines in items if lines) or tuple(paragraphs)


def _link_bare_urls(inline_tokens: list[Token]) -> None:
    link_depth = 0
    for token in inline_tokens:
        if token.tag == "a":
            link_depth += token.nesting
        elif token.type == "text" and not link_depth:
            token.type, token.content = "html_inline", urlize(token.content)  # escapes the text


def _to_plain_text(inline_tokens: list[Token]) -> str:
    return "".join("\n" if token.tag == "br" else token.content for token in inline_tokens)
