"""Reads the `host-meta` document of RFC 6415, by which a static site delegates WebFinger."""

from common.text import html_text


def find_webfinger_url(body: bytes, resource: str) -> str:
    """Fills in the `lrdd` template, or returns "". An XML parser would expand entities."""
    links = html_text.list_tags(body.decode(errors="replace"), "link")
    templates = (link.get("template", "") for link in links if link.get("rel") == "lrdd")
    return next((url.replace("{uri}", resource) for url in templates if "{uri}" in url), "")
