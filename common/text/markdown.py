"""Renders the Markdown of site pages and announcements. HTML in it stays text."""

import re
from functools import lru_cache

from jinja2.utils import urlize
from markdown_it import MarkdownIt
from markdown_it.rules_inline import StateInline
from markdown_it.token import Token

HELP_TEXT = (
    "Markdown: # Heading, - list item, **bold**, *italic*, [name](https://example.com). "
    "Web and e-mail addresses become links. HTML and images are not supported."
)

_MAX_MEMOIZED = 64  # more than the pages and the current announcements together
_ALLOWED_URL_PATTERN = re.compile(r"https?://|mailto:|tel:|/|#", re.IGNORECASE)
# The part of a bare URL after its scheme. Punctuation at its end may be Markdown.
_URL_REST_PATTERN = re.compile(r"://[^\s<>\[\]`*]*[^\s<>\[\]`*_.,;:!?)]")


class _Parser(MarkdownIt):
    def validateLink(self, url: str) -> bool:
        return bool(_ALLOWED_URL_PATTERN.match(url))

    def normalizeLink(self, url: str) -> str:
        return super().normalizeLink(f"https://{url}" if url.startswith("www.") else url)


def _keep_bare_url(state: StateInline, is_lookahead: bool) -> bool:
    """Reads a URL as text, so that its underscores do not become emphasis."""
    if not (match := _URL_REST_PATTERN.match(state.src, state.pos, state.posMax)):
        return False
    if not is_lookahead:
        state.pending += match[0]
    state.pos = match.end()
    return True


_parser = _Parser("commonmark", {"html": False, "breaks": True, "xhtmlOut": False}).disable("image")
_parser.inline.ruler.after("text", "bare_url", _keep_bare_url)


@lru_cache(_MAX_MEMOIZED)
def render(text: str) -> str:
    """Returns safe HTML. The highest heading becomes an `h2`, because the page has the `h1`."""
    tokens = _parser.parse(text)
    top_level = min(
        (int(token.tag[1]) for token in tokens if token.type == "heading_open"), default=1
    )
    for token in tokens:
        if token.type in ("heading_open", "heading_close"):
            token.tag = f"h{min(int(token.tag[1]) - top_level + 2, 6)}"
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
