"""Renders users' text as HTML. Only this module marks it as safe, after escaping it."""

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from urllib.parse import quote

from django.utils.html import escape, format_html
from django.utils.safestring import SafeString, mark_safe

from common.text.hashtags import find_hashtags
from common.text.links import find_urls
from common.text.mentions import find_mentions
from hydration.shapes import Json
from web.linked_tweets import find_own_tweet_id
from web.lookups import get_users_named

_SHOWN_URL = 34  # characters
_URL_START = re.compile(r"(https?://)?(www\.)?", re.IGNORECASE)
_EXTERNAL = SafeString(' rel="nofollow noopener ugc" target="_blank"')
_EMPTY_LINES = re.compile(r"\n(\s*\n){2,}")  # one is enough to separate paragraphs


def show_content(tweet: Json) -> SafeString:
    """Renders the text with its links. Search results have no entities while tweets is down."""
    html = "".join(_parts(tweet["content"] or "", tweet["entities"] or {}, _LINKS))
    return mark_safe(_EMPTY_LINES.sub("\n\n", html))  # noqa: S308 escaped


def show_text(text: str, usernames: Collection[str]) -> SafeString:
    """Renders a text without stored entities, such as a bio. Links only the given usernames."""

    def mention(link: Json, text: str) -> str:
        return (_mention if link["username"].lower() in usernames else _isolate)(link, text)

    html = "".join(_parts(text, _find_entities(text), _LINKS | {"mentions": mention}))
    return mark_safe(_EMPTY_LINES.sub("\n\n", html))  # noqa: S308 escaped


def show_unlinked(text: str) -> SafeString:
    """Renders a text without links. As in a tweet, its entities don't decide its direction."""
    html = "".join(_parts(text, _find_entities(text), dict.fromkeys(_LINKS, _isolate)))
    return mark_safe(html)  # noqa: S308 escaped


def find_mentioned(user: Json) -> Collection[str]:
    """Returns the lower-case usernames that a profile mentions and the visitor may see."""
    texts = [user["bio"], *(field["value"] for field in user["fields"])]
    names = {text[start + 1 : end].lower() for text in texts for start, end in find_mentions(text)}
    return get_users_named(names).keys()


def _find_entities(text: str) -> Json:
    finders = {"mentions": find_mentions, "hashtags": find_hashtags, "urls": find_urls}
    return {
        kind: [
            {"start": start, "end": end, _NAMES[kind]: text[start + 1 : end]}
            for start, end in find(text)
        ]
        for kind, find in finders.items()
    }


def _parts(
    content: str, entities: Json, renderers: Mapping[str, Callable[[Json, str], str]]
) -> Iterator[str]:
    links_with_kinds = [(link, kind) for kind, links in entities.items() for link in links]
    position = 0
    for link, kind in sorted(links_with_kinds, key=lambda pair: pair[0]["start"]):
        if link["start"] < position:  # a mention inside a link
            continue
        yield escape(content[position : link["start"]])
        yield renderers[kind](link, content[link["start"] : link["end"]])
        position = link["end"]
    yield escape(content[position:])


def _mention(link: Json, text: str) -> str:
    return format_html('<a href="/@{}" class="mention" dir="auto">{}</a>', link["username"], text)


def _hashtag(link: Json, text: str) -> str:
    return format_html('<a href="/tags/{}" dir="auto">{}</a>', quote(link["tag"], safe=""), text)


def _url(link: Json, text: str) -> str:
    return external_link(text)


def _isolate(link: Json, text: str) -> str:
    return format_html("<bdi>{}</bdi>", text)


_NAMES = {"mentions": "username", "hashtags": "tag", "urls": "url"}
_LINKS = {"mentions": _mention, "hashtags": _hashtag, "urls": _url}


def external_link(url: str) -> SafeString:
    """Renders a link that looks shortened but is copied whole. It has `nofollow` and no referrer.

    A link to a tweet of this site opens in the same tab.
    """
    if tweet_id := find_own_tweet_id(url):
        target, attributes = f"/t/{tweet_id}", SafeString()
    else:
        target = url if url.lower().startswith(("http://", "https://")) else f"http://{url}"
        attributes = _EXTERNAL
    rest = _URL_START.sub("", url, count=1)
    label = rest.rstrip("/")
    is_long = len(label) > _SHOWN_URL
    if is_long:
        label = label[: _SHOWN_URL - 1]
    return format_html(
        '<a href="{}" class="{}" dir="auto"{}>{}{}{}</a>',
        target,
        "shortened" if is_long else "",
        attributes,
        _unseen(url.removesuffix(rest)),
        label,
        _unseen(rest.removeprefix(label)),
    )


def _unseen(text: str) -> str:
    return format_html('<span class="unseen">{}</span>', text) if text else ""
