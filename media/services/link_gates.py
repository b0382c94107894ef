"""Recognizes a gate: a log-in, consent or front page that a site sends in place of its content."""

import re
from collections.abc import Sequence
from contextlib import suppress
from urllib.parse import parse_qsl, unquote, urlsplit

from media.processing import Page

_WORDS = "log[-_]?(?:in|on)|sign[-_]?in|(?:cookie[-_]?)?consent|authwall|sso"
_GATE_HOST = re.compile(rf"(?:{_WORDS})\.[^.]+\.")
# Only a language code or a segment such as /accounts may precede the word, because /wiki/Consent is
# an article.
_GATE_PATH = re.compile(
    rf"(?:/(?:\w\w(?:-\w\w)?|accounts?|users?|auth))*/(?:{_WORDS})(?:\.\w+)?(?:/|\Z)", re.IGNORECASE
)
_GATE_TITLE = re.compile(
    r"(?:log ?in|sign[ -]?in|before you continue)(?:\W*\Z| to | ?[-|:·•\u2013\u2014] )",
    re.IGNORECASE,
)
# Ordinary redirects put the earlier URL into such tracking parameters, so these are not a sign of a
# gate.
_SOURCE_PARAMETER = re.compile("utm_|ref|from|source|src|via", re.IGNORECASE)


def is_gate(urls: Sequence[str], page: Page) -> bool:
    """Returns whether the link led to a gate, unless the posted URL itself is a gate's.

    `urls` are the posted link and its redirects.
    """
    *earlier_urls, last_url = urls
    if _is_gate_url(urls[0]):
        return False
    if _host_and_path(urls[0]) == _host_and_path(last_url):
        return page.has_password_field and _GATE_TITLE.match(page.title) is not None
    return (
        _is_gate_url(last_url)
        or _redirected_to_front_page(urls[0], last_url)
        or any(_leads_back(last_url, url) for url in earlier_urls)
        or _GATE_TITLE.match(page.title) is not None
        or (page.has_password_field and not page.description)
    )


def _host_and_path(url: str) -> tuple[str, str]:
    """Returns the URL's host and path, without the differences that canonical redirects remove."""
    parts = urlsplit(url)
    return (parts.hostname or "").removeprefix("www."), unquote(parts.path).rstrip("/")


def _is_gate_url(url: str) -> bool:
    host, path = _host_and_path(url)
    return bool(_GATE_HOST.match(host) or _GATE_PATH.match(path))


def _redirected_to_front_page(posted_url: str, last_url: str) -> bool:
    """Returns whether a deep link ended on the front page, as removed articles sometimes do."""
    host, path = _host_and_path(posted_url)
    return (
        path.count("/") > 1
        and _host_and_path(last_url) == (host, "")
        and not urlsplit(last_url).query
    )


def _leads_back(url: str, earlier_url: str) -> bool:
    """Returns whether a parameter holds the earlier URL or its path, like a gate's `next`."""
    host, path = _host_and_path(earlier_url)
    targets = [(host, path), ("", path)] if path else [(host, path)]
    for name, value in parse_qsl(urlsplit(url).query):
        if value.startswith(("/", "http")) and not _SOURCE_PARAMETER.search(name):
            with suppress(ValueError):
                if _host_and_path(value) in targets:
                    return _host_and_path(url) != (host, path)
    return False
