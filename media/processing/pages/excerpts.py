"""Cuts the few elements that describe a page out of its HTML.

Parsing a whole page into a tree would take 20 times its size in memory, and gigabytes for a
malicious page.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from selectolax.lexbor import LexborHTMLParser

_MAX_TAG_LENGTH = 20_000
_MAX_EXCERPT_LENGTH = 100_000
_MAX_JSON_LENGTH = 200_000
# Matches a comment, or a start tag and its name. An unclosed one matches up to the end of the text,
# which keeps the search linear.
_TAG = re.compile(
    r"<!(?=--).*?(?:--!?>|\Z)"
    r"""|<([a-z][^\s/>]*)(?:[^>=]+|=\s*(?:"[^"]*"?|'[^']*'?)?)*+>?""",
    re.IGNORECASE | re.DOTALL | re.ASCII,
)
_USEFUL_TAGS = {
    "base": re.compile("href", re.IGNORECASE),
    "link": re.compile("oembed", re.IGNORECASE),
    "input": re.compile("password", re.IGNORECASE),
    "meta": re.compile("title|description|image|refresh|site_name|application-name", re.IGNORECASE),
}
# The tags within these elements do not describe the page. An SVG may have a title, too.
_END_TAGS = {
    name: re.compile(rf"</{name}[\s/>]|\Z", re.IGNORECASE | re.ASCII)
    for name in ("title", "script", "style", "noscript", "textarea", "template", "svg")
}
# The pages with which Anubis, DataDome, DDoS-Guard and Cloudflare check for robots have such a
# script. The first pattern is searched in its start tag, and the second begins its content.
_ROBOT_CHECK_TAG = re.compile(
    r"anubis_challenge|/\.within\.website/x/cmd/anubis/|captcha-delivery\.com/c\.js"
    r"|/ddos-guard/js-challenge/"
)
_ROBOT_CHECK_SCRIPT = re.compile(r"\s*+(?:\(function ?\(\) ?\{\s*+)?window\._cf_chl_opt\b")


class Excerpt(NamedTuple):
    document: LexborHTMLParser
    json_ld: list[str]
    noscript: str  # the HTML for browsers without scripts
    is_robot_check: bool


def take_excerpt(text: str) -> Excerpt:
    html, noscript, json_ld = "", "", []
    json_room, is_robot_check = _MAX_JSON_LENGTH, False
    for name, tag, content in _find_elements(text):
        if name == "title":
            html += f"<title>{content[:_MAX_TAG_LENGTH]}</title>"
        elif name == "noscript" and len(noscript) + len(content) <= _MAX_TAG_LENGTH:
            noscript += content
        elif name == "script" and (
            _ROBOT_CHECK_TAG.search(tag) or _ROBOT_CHECK_SCRIPT.match(content)
        ):
            is_robot_check = True
        elif name == "script" and "ld+json" in tag.lower() and len(content) <= json_room:
            json_room -= len(tag) + len(content)
            json_ld.append(content)
        elif (
            name in _USEFUL_TAGS and len(tag) <= _MAX_TAG_LENGTH and _USEFUL_TAGS[name].search(tag)
        ):
            html += tag
        if len(html) > _MAX_EXCERPT_LENGTH:
            break
    return Excerpt(LexborHTMLParser(html), json_ld, noscript, is_robot_check)


def _find_elements(text: str) -> Iterator[tuple[str, str, str]]:
    """Yields each element's name and start tag, and the content of those in `_END_TAGS`."""
    position = 0
    while tag := _TAG.search(text, position):
        name, position = (tag[1] or "").lower(), tag.end()
        if name in _END_TAGS and not (name == "svg" and tag[0].endswith("/>")):
            end = _END_TAGS[name].search(text, position)
            assert end is not None  # it also matches the end of the text
            yield name, tag[0], text[position : end.start()]
            position = end.end()
        elif name in _USEFUL_TAGS:
            yield name, tag[0], ""
