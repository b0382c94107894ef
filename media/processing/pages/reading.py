"""Reads the title, the description and the images' URLs of an untrusted page."""

import re
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path
from urllib.parse import urlsplit

from selectolax.lexbor import LexborHTMLParser
from w3lib.encoding import html_to_unicode

from media.processing.results import Page

from . import data as page_data
from .excerpts import Excerpt, take_excerpt
from .texts import MAX_TITLE_LENGTH, choose_description, choose_title

MAX_IMAGES = 4
_MAX_NAMES = 5
_MAX_URL_LENGTH = 2000
_IMAGE_TAGS = (
    "og:image",
    "og:image:secure_url",
    "og:image:url",
    "twitter:image",
    "twitter:image:src",
)
_REFRESH = re.compile(
    r"""\s*+(\d{1,9})[\d.]*+[\s;,]++(?:url\s*+=\s*+)?(?:'([^']*)|"([^"]*)|(.*))""",
    re.IGNORECASE | re.DOTALL,
)
# A meta refresh with a longer delay is not followed. Such a page is meant to be read, and redirects
# only for a reason such as a session timeout.
_MAX_REFRESH_SECONDS = 10


def read(source: Path, charset: str, url: str) -> Page:
    """Parses an HTML page. `charset` comes from the HTTP header, and may be empty."""
    _, html = html_to_unicode(f"text/html; charset={charset}", source.read_bytes(), url=url)
    excerpt = take_excerpt(html)
    document = excerpt.document
    tags = _read_tags(document)
    if excerpt.is_robot_check and not tags["og:title"]:  # Anubis can pass on the real page's tags
        return Page()
    metadata = page_data.read_json_ld(excerpt.json_ld)
    stated_names = tags["og:site_name"] + tags["application-name"] + metadata.site_names
    site_names = [name[:MAX_TITLE_LENGTH] for name in stated_names[:_MAX_NAMES]] + _list_host_names(
        url
    )

    titles = tags["og:title"] + tags["twitter:title"]
    titles += [element.text() for element in document.css("title")[:1]] + metadata.titles
    title = choose_title(titles, site_names) or (
        choose_title(titles) if _is_front_page(url) else ""
    )
    descriptions = tags["og:description"] + tags["twitter:description"] + tags["description"]
    images = [image for name in _IMAGE_TAGS for image in tags[name]] + metadata.images
    return Page(
        title=title,
        description=choose_description(descriptions),
        images=_choose_urls(images)[:MAX_IMAGES],
        site_names=site_names,
        base=_find_href(document, "base"),
        oembed=_find_href(document, 'link[type="application/json+oembed" i]'),
        refresh=_find_refresh(excerpt, has_title=bool(title)),
        has_password_field=document.css_first('input[type="password" i]') is not None,
    )


def read_oembed(source: Path, site_names: list[str]) -> Page:
    metadata = page_data.read_oembed(source.read_bytes())
    return Page(
        title=choose_title(metadata.titles, site_names + metadata.site_names),
        images=_choose_urls(metadata.images)[:1],
    )


def _read_tags(document: LexborHTMLParser) -> defaultdict[str, list[str]]:
    tags = defaultdict(list)
    for meta in document.css("meta[content]"):
        for name in filter(None, map(meta.attributes.get, ("property", "name"))):
            tags[name.strip().lower()].append(meta.attributes["content"] or "")
    return tags


def _list_host_names(url: str) -> list[str]:
    host = urlsplit(url).hostname or ""
    return [host, host.removeprefix("www."), *host.split(".")[:-1]]


def _is_front_page(url: str) -> bool:
    """Returns whether the URL is a front page, for which the site's name is the right title."""
    parts = urlsplit(url)
    return parts.path in ("", "/") and not parts.query


def _choose_urls(urls: Iterable[str]) -> list[str]:
    return [url for url in dict.fromkeys(map(str.strip, urls)) if 0 < len(url) <= _MAX_URL_LENGTH]


def _find_href(document: LexborHTMLParser, selector: str) -> str:
    urls = (element.attributes.get("href") or "" for element in document.css(selector))
    return next(iter(_choose_urls(urls)), "")


def _find_refresh(excerpt: Excerpt, *, has_title: bool) -> str:
    """Returns the target of a meta refresh, or "".

    On a page with a title, it ignores a refresh with a long delay and a refresh inside
    `<noscript>`.
    """
    selector = 'meta[http-equiv="refresh" i]'
    noscript_tags = [] if has_title else take_excerpt(excerpt.noscript).document.css(selector)
    for meta in excerpt.document.css(selector) + noscript_tags:
        refresh = _REFRESH.match(meta.attributes.get("content") or "")
        if refresh and (not has_title or int(refresh[1]) <= _MAX_REFRESH_SECONDS):
            return (refresh[2] or refresh[3] or refresh[4] or "").strip()
    return ""
