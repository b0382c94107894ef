"""Parses and resolves the URLs that `common.outgoing.client` requests."""

import re
from urllib.parse import quote

from yarl import URL

# Besides the characters that RFC 3986 allows, browsers send brackets and bars unescaped.
_SAFE_CHARACTERS = "%/?:@!$&'()*+,;=[]|"
_LONE_PERCENT = re.compile("%(?![0-9a-fA-F]{2})")


def parse_url(text: str) -> URL:
    """Parses a URL, and normalizes its host and its dot segments.

    Percent-escapes are kept as they are, because changing them would break signed URLs.
    """
    normalized_url, raw_url = URL(text), URL(text, encoded=True)
    target = URL.build(
        scheme=normalized_url.scheme,
        path=_escape(raw_url.raw_path),
        query_string=_escape(raw_url.raw_query_string),
        encoded=True,
    )
    return normalized_url.with_path("/").join(target) if normalized_url.raw_authority else target


def _escape(text: str) -> str:
    """Escapes only illegal characters.

    aiohttp decodes a header's non-UTF-8 bytes as surrogates; `surrogateescape` restores them.
    """
    return quote(_LONE_PERCENT.sub("%25", text), safe=_SAFE_CHARACTERS, errors="surrogateescape")


def join_urls(base: URL, reference: URL) -> URL:
    """Resolves a path against the base's directory, which `URL.join` alone would unescape."""
    if reference.raw_path:
        base = base.with_path(base.raw_path.rpartition("/")[0] + "/", encoded=True)
    return base.join(reference)
