"""Renders the Markdown of site pages and announcements. HTML in it stays text."""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache, partial
from urllib.parse import quote

from django.utils.html import format_html
from django.utils.translation import gettext_lazy
from jinja2.utils import urlize
from markdown_it import MarkdownIt
from markdown_it.rules_inline import StateInline
from markdown_it.token import Token

from common.text.hashtags import find_hashtags
from common.text.mentions import find_mentions

HELP_TEXT = gettext_lazy(
    "Markdown: # Heading, - list item, **bold**, *italic*, [name](https://example.com). Web and "
    "e-mail addresses become links. HTML and images are not supported."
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
    return _render(text, urlize)


@lru_cache(_MAX_MEMOIZED)
def render_with_entities(text: str, usernames: frozenset[str]) -> str:
    """Works like `render`, and also links hashtags and mentions of these lower-case usernames."""
    return _render(text, partial(_link_entities, usernames=usernames))


@lru_cache(_MAX_MEMOIZED)
def find_usernames(text: str) -> frozenset[str]:
    """Returns the lower-case names that the text mentions outside links and code."""
    return frozenset(
        token.content[start + 1 : end].lower()
        for block in _parser.parse(text)
        for token in _iterate_unlinked_text(block)
        for start, end in find_mentions(token.content)
    )


def _render(text: str, render_text: Callable[[str], str]) -> str:
    """Passes each piece of plain text to `render_text`, which must escape it."""
    tokens = _parser.parse(text)
    top_level = min(
        (int(token.tag[1]) for token in tokens if token.type == "heading_open"), default=1
    )
    for token in tokens:
        if token.type in ("heading_open", "heading_close"):
            token.tag = f"h{min(int(token.tag[1]) - top_level + 2, 6)}"
        if token.level == 0 and token.type.endswith("_open"):
            token.attrSet("dir", "auto")
        for child in _iterate_unlinked_text(token):
            child.type, child.content = "html_inline", render_text(child.content)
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


def strip_markup(text: str) -> str:
    """Returns the words that a reader sees, on one line."""
    blocks = (
        _to_plain_text(token.children) if token.children else token.content
        for token in _parser.parse(text)
    )
    return " ".join(" ".join(blocks).split())


def _iterate_unlinked_text(block: Token) -> Iterator[Token]:
    link_depth = 0
    for token in block.children or ():
        if token.tag == "a":
            link_depth += token.nesting
        elif token.type == "text" and not link_depth:
            yield token


def _link_entities(text: str, usernames: frozenset[str]) -> str:
    links = [(start, end, "/tags/") for start, end in find_hashtags(text)]
    for start, end in find_mentions(text):
        if text[start + 1 : end].lower() in usernames:
            links.append((start, end, "/@"))

    pieces, position = [], 0
    for start, end, prefix in sorted(links):
        url = prefix + quote(text[start + 1 : end], safe="")
        pieces.append(urlize(text[position:start]))
        pieces.append(format_html('<a href="{}" dir="auto">{}</a>', url, text[start:end]))
        position = end
    return "".join(pieces) + urlize(text[position:])


def _to_plain_text(inline_tokens: list[Token]) -> str:
    return "".join("\n" if token.tag == "br" else token.content for token in inline_tokens)
