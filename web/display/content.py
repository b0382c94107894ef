"""Renders users' text as HTML. Only this module marks it as safe, after escaping it."""

import re
from collections.abc import Callable, Collection, Iterator, Mapping
from typing import Any
from urllib.parse import quote

from django.utils.html import conditional_escape, escape, format_html
from django.utils.safestring import SafeString, mark_safe

from common.text.hashtags import find_hashtags
from common.text.links import find_links_and_private_urls
from common.text.mentions import find_mentions
from hydration.shapes import Json
from operations.json_types import Tweet, TweetContent, User, UserSummary
from web.display.linked_tweets import find_own_tweet_id
from web.lookups import get_users_named

_VISIBLE_URL_LENGTH = 34  # characters
_URL_START = re.compile(r"(https?://)?(www\.)?", re.IGNORECASE)
_EXTERNAL_ATTRIBUTES = SafeString(' rel="nofollow noopener ugc" target="_blank"')
_ME_ATTRIBUTES = SafeString(' rel="nofollow noopener ugc me" target="_blank"')
_EMPTY_LINES = re.compile(r"\n(\s*\n){2,}")  # one empty line is enough to separate paragraphs
_LINK_OR_TAG = "<a .*?</a>|<[^>]*>"  # a short code in them stays text
_EMOJI_HTML = '<img class="emoji" src="{0}" alt=":{1}:" title=":{1}:" loading="lazy">'


def render_content(tweet: TweetContent) -> SafeString:
    """Renders a tweet's text with its links.

    Search results lack `entities` while the tweets service is down.
    """
    html = "".join(_render_pieces(tweet["content"] or "", tweet["entities"] or {}, _LINK_RENDERERS))
    return mark_safe(_EMPTY_LINES.sub("\n\n", html))  # noqa: S308 the text is escaped above


def render_text(text: str, usernames: Collection[str], *, is_me: bool = False) -> SafeString:
    """Renders a text without stored entities, such as a bio. Links only the given usernames."""

    def url(link: Json, text: str) -> str:
        return external_link(text, is_me=is_me)

    def mention(link: Json, text: str) -> str:
        if link["username"].lower() in usernames:
            return _render_mention(link, text)
        return _render_isolated(link, text)

    renderers = _LINK_RENDERERS | {"mentions": mention, "urls": url}
    html = "".join(_render_pieces(text, _find_entities(text), renderers))
    return mark_safe(_EMPTY_LINES.sub("\n\n", html))  # noqa: S308 the text is escaped above


def render_unlinked(text: str) -> SafeString:
    """Renders a text without links.

    Mentions, hashtags and URLs are wrapped in `<bdi>`, so that they don't affect the writing
    direction of the text. The same is true of the links in a tweet.
    """
    html = "".join(
        _render_pieces(text, _find_entities(text), dict.fromkeys(_LINK_RENDERERS, _render_isolated))
    )
    return mark_safe(html)  # noqa: S308 the text is escaped above


def with_emojis(text: str, holder: Tweet | UserSummary | None) -> str:
    """Draws the holder's custom emoji in a plain text, or in HTML from this module."""
    if not holder or not (emojis := holder.get("emojis")):
        return text
    images = {
        f":{emoji['shortcode']}:": format_html(_EMOJI_HTML, emoji["url"], emoji["shortcode"])
        for emoji in emojis
    }
    pattern = "|".join([_LINK_OR_TAG, *map(re.escape, images)])
    html = re.sub(pattern, lambda match: images.get(match[0], match[0]), conditional_escape(text))
    return mark_safe(html)  # noqa: S308 the text is escaped above


def render_name(user: UserSummary | None) -> str:
    return with_emojis(user["display_name"], user) if user else ""


def find_mentioned(user: User) -> Collection[str]:
    """Returns the lower-case usernames that a profile mentions and the visitor may see."""
    if "url" in user:  # in a remote profile, @alice is not our alice
        return ()
    texts = [user["bio"], *(field["value"] for field in user["fields"])]
    names = {text[start + 1 : end].lower() for text in texts for start, end in find_mentions(text)}
    return get_users_named(names).keys()


def _find_entities(text: str) -> Json:
    finders = {
        "mentions": find_mentions,
        "hashtags": find_hashtags,
        "urls": find_links_and_private_urls,
    }
    return {
        kind: [
            {"start": start, "end": end, _ENTITY_KEYS[kind]: text[start + 1 : end]}
            for start, end in find(text)
        ]
        for kind, find in finders.items()
    }


def _render_pieces(
    content: str, entities: Mapping[str, Any], renderers: Mapping[str, Callable[[Json, str], str]]
) -> Iterator[str]:
    links_with_kinds = [(link, kind) for kind, links in entities.items() for link in links]
    position = 0
    for link, kind in sorted(links_with_kinds, key=lambda pair: pair[0]["start"]):
        if link["start"] < position:  # skip a mention that is part of a URL
            continue
        yield escape(content[position : link["start"]])
        yield renderers[kind](link, content[link["start"] : link["end"]])
        position = link["end"]
    yield escape(content[position:])


def _render_mention(link: Json, text: str) -> str:
    if "@" in link["username"]:  # the stored handle always has its host, and no look-alike letters
        text = f"@{link['username']}"
    return format_html('<a href="/@{}" class="mention" dir="auto">{}</a>', link["username"], text)


def _render_hashtag(link: Json, text: str) -> str:
    return format_html('<a href="/tags/{}" dir="auto">{}</a>', quote(link["tag"], safe=""), text)


def _render_url(link: Json, text: str) -> str:
    return external_link(text)


def _render_isolated(link: Json, text: str) -> str:
    return format_html("<bdi>{}</bdi>", text)


_ENTITY_KEYS = {"mentions": "username", "hashtags": "tag", "urls": "url"}
_LINK_RENDERERS = {"mentions": _render_mention, "hashtags": _render_hashtag, "urls": _render_url}


def external_link(url: str, *, is_me: bool = False) -> SafeString:
    """Renders a link whose text looks shortened, but gives the full URL when it is copied.

    The link has `nofollow` and opens in a new tab, unless it points to a tweet of this site.
    `is_me` adds `rel="me"`, by which the linked site verifies its own link to a profile.
    """
    if tweet_id := find_own_tweet_id(url):
        target, attributes = f"/t/{tweet_id}", SafeString()
    else:
        target = url if url.lower().startswith(("http://", "https://")) else f"http://{url}"
        attributes = _ME_ATTRIBUTES if is_me else _EXTERNAL_ATTRIBUTES
    rest = _URL_START.sub("", url, count=1)
    label = rest.rstrip("/")
    is_long = len(label) > _VISIBLE_URL_LENGTH
    if is_long:
        label = label[: _VISIBLE_URL_LENGTH - 1]
    return format_html(
        '<a href="{}" class="{}" dir="auto"{}>{}{}{}</a>',
        target,
        "shortened" if is_long else "",
        attributes,
        _render_invisible(url.removesuffix(rest)),
        label,
        _render_invisible(rest.removeprefix(label)),
    )


def _render_invisible(text: str) -> str:
    return format_html('<span class="unseen">{}</span>', text) if text else ""
