"""Renders users' text as HTML for apps and for other servers.

Both find mentions and hashtags in it by their classes.
"""

import re
from collections.abc import Callable, Collection, Iterable, Mapping
from functools import lru_cache, partial
from html import escape
from typing import Any
from urllib.parse import quote

import orjson

from common.memoizing import dump_key, memoize_small
from common.text.hashtags import find_hashtags
from common.text.links import find_links_and_private_urls

_VISIBLE_URL_LENGTH = 30  # characters
_IMAGES_SHOWN_ELSEWHERE = 4
_URL_START = re.compile(r"(https?://)?(www\.)?", re.IGNORECASE)
_EMPTY_LINES = re.compile(r"\n{2,}")

# The start and end of a link in its text, and the function that renders it.
type _Link = tuple[int, int, Callable[[str, str], str]]


def render_content(text: str, entities: Mapping[str, Any], site: str) -> str:
    """Renders a tweet's text, and links the URLs, mentions and hashtags in `entities`."""
    if not any(entities.values()):
        return _in_paragraphs(escape(text))
    return _render_with_entities(text, dump_key(entities), site)


@memoize_small(4096)
def _render_with_entities(text: str, dumped_entities: bytes, site: str) -> str:
    """Renders a text with its links. It is memoized, because many readers get the same tweets."""
    entities = orjson.loads(dumped_entities)
    kinds = (("urls", _render_url), ("hashtags", _render_hashtag))
    links: list[_Link] = [
        (entity["start"], entity["end"], render)
        for kind, render in kinds
        for entity in entities[kind]
    ]
    links += [
        (mention["start"], mention["end"], partial(_render_mention, mention))
        for mention in entities["mentions"]
    ]
    return _in_paragraphs(_with_links(text, links, site))


def render_paragraphs(text: str, site: str) -> str:
    return _in_paragraphs(render_line(text, site))


def render_line(text: str, site: str) -> str:
    """Renders a text without stored entities. Its mentions are not linked."""
    kinds = ((find_links_and_private_urls, _render_url), (find_hashtags, _render_hashtag))
    links = [(start, end, render) for find, render in kinds for start, end in find(text)]
    return _with_links(text, links, site)


def render_labelled_link(
    label: str, url: str, lines: Iterable[str] = (), *, css_class: str = ""
) -> str:
    """Renders a paragraph that follows a tweet's text, and leads to what only a page can show."""
    link = f'<a href="{escape(url)}">{escape(url)}</a>'
    rest = "".join(f"<br />{escape(line)}" for line in lines)
    attributes = f' class="{escape(css_class)}"' if css_class else ""
    return f"<p{attributes}>{escape(label)}: {link}{rest}</p>"


def render_album_link(num_images: int, url: str) -> str:
    """Links to the tweet's page if it has more pictures than Mastodon and some apps show."""
    if num_images <= _IMAGES_SHOWN_ELSEWHERE:
        return ""
    return render_labelled_link(f"All {num_images} pictures", url)


def render_document_links(names: Collection[str], url: str, *, is_sensitive: bool) -> str:
    """Names a tweet's documents and links to its page, because only that page offers them."""
    lines = "".join(f"{escape(name)}<br />" for name in (["Documents:"] if is_sensitive else names))
    return f'<p>{lines}<a href="{escape(url)}">{escape(url)}</a></p>' if names else ""


def profile_url(username: str, site: str) -> str:
    return f"{site}/@{username}"


@lru_cache(4096)
def tag_url(name: str, site: str) -> str:
    return f"{site}/tags/{quote(name, safe='')}"


def _with_links(text: str, links: Iterable[_Link], site: str) -> str:
    parts: list[str] = []
    position = 0
    for start, end, render in sorted(links, key=lambda link: link[0]):
        if start >= position:  # skips a link that lies inside a URL
            parts += escape(text[position:start]), render(text[start:end], site)
            position = end
    return "".join(parts) + escape(text[position:])


def _in_paragraphs(html: str) -> str:
    if "\n" in html:
        html = _EMPTY_LINES.sub("</p><p>", html).replace("\n", "<br />")
    return html and f"<p>{html}</p>"


def _render_mention(mention: Mapping[str, Any], text: str, site: str) -> str:
    """Ignores the typed text, because apps match a mention by the username in its URL."""
    name = escape(mention["username"])
    url = escape(mention.get("url") or profile_url(mention["username"], site))
    link = f'<a href="{url}" class="u-url mention">@<span>{name}</span></a>'
    return f'<span class="h-card" translate="no">{link}</span>'


def _render_hashtag(text: str, site: str) -> str:
    url, name = escape(tag_url(text[1:], site)), escape(text[1:])
    return f'<a href="{url}" class="mention hashtag" rel="tag">{text[0]}<span>{name}</span></a>'


def _render_url(text: str, site: str) -> str:
    """Renders a shortened link. The texts of its spans add up to the whole URL."""
    url = text if text.lower().startswith(("http://", "https://")) else f"http://{text}"
    rest = _URL_START.sub("", text, count=1)
    parts = (
        ("invisible", text.removesuffix(rest)),
        ("ellipsis" if rest[_VISIBLE_URL_LENGTH:] else "", rest[:_VISIBLE_URL_LENGTH]),
        ("invisible", rest[_VISIBLE_URL_LENGTH:]),
    )
    spans = "".join(f'<span class="{name}">{escape(part)}</span>' for name, part in parts)
    attributes = 'target="_blank" rel="nofollow noopener" translate="no"'
    return f'<a href="{escape(url)}" {attributes}>{spans}</a>'


def adapt_site_html(html: str, site: str) -> str:
    """Prepares a site page or an announcement for apps, which need absolute URLs."""
    return re.sub('href="/(?!/)', lambda _: f'href="{site}/', html).replace(' dir="auto"', "")
