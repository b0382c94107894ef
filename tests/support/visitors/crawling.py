"""Follows the links of a site's pages."""

import re
from collections.abc import Iterable, Iterator
from urllib.parse import urljoin

from django.test import Client
from selectolax.lexbor import LexborHTMLParser


def crawl(
    browser: Client, paths: Iterable[str], *, within: str = "/", skipped: tuple[str, ...] = ()
) -> Iterator[tuple[str, str]]:
    """Yields the path and the HTML of these pages, and of one page of each kind that they link.

    `within` and `skipped` are prefixes of paths.
    """
    waiting_paths, seen_kinds = list(paths), set()
    while waiting_paths:
        path = waiting_paths.pop(0)
        kind = _kind_of(path)
        if kind in seen_kinds or not path.startswith(within) or path.startswith(skipped):
            continue
        seen_kinds.add(kind)
        response = browser.get(path, headers={"Accept": "text/html"})
        if response.status_code != 302 and response.get("Content-Type", "").startswith("text/html"):
            yield path, response.text
            page = LexborHTMLParser(response.text)
            for name in ("href", "hx-get"):
                links = page.css(f"body [{name}]:not(use)")  # the admin's icons have `xlink:href`
                waiting_paths += [urljoin(path, link.attributes[name]) for link in links]


def _kind_of(path: str) -> str:
    """Drops ids and a query's values. The admin's filters have too many combinations to keep."""
    return re.sub(r"\d+|[?#].*" if path.startswith("/admin/") else r"\d+|=[^&]*|#.*", "", path)
