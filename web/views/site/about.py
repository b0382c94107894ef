"""The About page, `robots.txt` and the RSS feeds."""

import re
from collections.abc import Iterable
from contextlib import AbstractContextManager
from datetime import datetime
from functools import wraps
from typing import Any

from django.conf import settings
from django.http import HttpResponse
from django.utils.feedgenerator import Rss201rev2Feed
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.text import Truncator
from django.utils.translation import gettext as _
from django.views.decorators.http import conditional_page

from accounts import operations as accounts
from common.errors import NotFound
from common.http.throttling import client_address
from common.ids import EPOCH
from common.languages import in_english
from common.times import parse_time
from grpc_services.domain.constants import PUBLIC
from grpc_services.people import acting
from operations.json_types import Tweet, warning_of
from tweets import operations as tweets
from web.display.content import render_content
from web.display.gallery import embeddable_media, kind_label, listed_media
from web.lookups import get_tweets
from web.pages.decorators import View, page
from web.pages.rendering import render_page
from web.templating import byline, preview, tweet_url
from web.views.site import announcements
from web.visitors import Request

_TITLE_LENGTH = 80
_NUM_ITEMS = 20
# https://www.w3.org/TR/xml/#charsets
_INVALID_XML_PATTERN = re.compile("[^\t\n\r -\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")


def _english(view: View) -> View:
    """Decorates a view whose response programs read, so that it is the same for all of them."""

    @wraps(view)
    def wrapper(request: Request, **kwargs: Any) -> HttpResponse:
        with in_english():
            return view(request, **kwargs)

    return wrapper


@page
def about(request: Request) -> HttpResponse:
    return render_page(request, "about.html", announcements=announcements.list_current(request))


def robots(request: Request) -> HttpResponse:
    """Keeps crawlers away from endless lists. It does not reveal `ADMIN_PATH`.

    A members-only site sends the same, because a crawler must fetch a page to learn that it is
    gone.
    """
    rules = "User-agent: *\nDisallow: /api/\nDisallow: /oauth/\nDisallow: /explore\n"
    return HttpResponse(rules, "text/plain", headers={"Cache-Control": "public, max-age=86400"})


@conditional_page  # feed readers poll often, and get a 304 if nothing has changed
@page
@_english
def rss(request: Request, name: str) -> HttpResponse:
    """Serves the user's newest public tweets, without reposts and replies to others."""
    _require_public_site()
    user = accounts.get_user(name)["user"]
    if "url" in user:
        raise NotFound(_("people on other servers have no feed here"))
    with _anonymously(request):
        items = tweets.list_public_of_user(user["id"], limit=_NUM_ITEMS, without="replies")[
            "tweets"
        ]
    return _render_feed(
        request,
        items,
        title=byline(user),
        path=f"/@{user['username']}",
        description=user["bio"]
        or f"@{user['username']} on {accounts.get_cached_site_profile().name}",
    )


@conditional_page
@page
@_english
def hashtag_rss(request: Request, tag: str) -> HttpResponse:
    _require_public_site()
    items = tweets.list_of_hashtag(tag, limit=_NUM_ITEMS, origin="local")["tweets"]
    if request.visitor:
        with _anonymously(request):
            items = get_tweets(tweet["id"] for tweet in items)
    return _render_feed(
        request,
        (
            tweet
            for tweet in items
            if tweet["visibility"] == PUBLIC and not _replies_to_other(tweet)
        ),
        title=f"#{tag}",
        path=f"/tags/{tag}",
        description=f"#{tag} on {accounts.get_cached_site_profile().name}",
    )


def _replies_to_other(tweet: Tweet) -> bool:
    is_reply = tweet["parent_id"] or tweet["parent_url"] is not None
    return bool(is_reply) and tweet["parent_user_id"] != tweet["user_id"]


def _require_public_site() -> None:
    """Refuses members too, because a feed reader cannot log in."""
    if settings.MEMBERS_ONLY:
        raise NotFound(_("a members-only site has no RSS feeds"))


class _Feed(Rss201rev2Feed):
    def latest_post_date(self) -> datetime:
        """Returns the newest item's date, or a fixed date if the feed is empty.

        Django's default is the current time, which would change the ETag every second.
        """
        return super().latest_post_date() if self.items else EPOCH


def _render_feed(
    request: Request, items: Iterable[Tweet], *, title: str, path: str, description: str
) -> HttpResponse:
    site = request.build_absolute_uri("/").rstrip("/")
    feed = _Feed(
        title=_clean(title),
        link=f"{site}{path}",
        description=_clean(description),
        feed_url=request.build_absolute_uri(),
    )
    for tweet in items:
        feed.add_item(
            title=Truncator(_clean(preview(tweet))).chars(_TITLE_LENGTH),
            link=f"{site}{tweet_url(tweet)}",
            description=_clean(_render_item(tweet, site)),
            author_name=_clean(byline(tweet["author"])),
            pubdate=parse_time(tweet["created_at"]),
            unique_id=tweet["id"],
            unique_id_is_permalink=False,
        )
    return HttpResponse(feed.writeString("utf-8"), content_type="application/rss+xml")


def _anonymously(request: Request) -> AbstractContextManager[None]:
    """Makes the block's service calls anonymous, so that a feed is the same for all readers."""
    return acting(token=None, address=client_address(request))


def _render_item(tweet: Tweet, site: str) -> str:
    """Returns HTML for feed readers, which lack our styles and need absolute URLs."""
    html = _render_tweet(tweet)
    if quoted := tweet.get("quoted"):
        html += format_html(
            '<blockquote><a href="{}">{}</a><br>{}</blockquote>',
            tweet_url(quoted),
            byline(quoted["author"]),
            _render_tweet(quoted),
        )
    elif tweet["quote_of"]:
        html += "<blockquote>This post is unavailable.</blockquote>"
    elif tweet.get("quote_detached"):
        html += "<blockquote>Removed by its author</blockquote>"
    for attribute in ("href", "src"):
        html = html.replace(f'{attribute}="/', f'{attribute}="{site}/')
    return html


def _render_tweet(tweet: Tweet) -> str:
    """Renders the warning, the content, the poll and the attachments."""
    content = SafeString(render_content(tweet).replace("\n", "<br>"))
    html = format_html("{}{}{}", content, _render_poll(tweet), _render_media(tweet))
    if warning_of(tweet):
        return format_html("<p><b>{}</b></p><hr>{}", preview(tweet), html)
    return html


def _render_poll(tweet: Tweet) -> str:
    """Renders a poll's options without results, because feed readers never update an item."""
    if not (poll := tweet.get("poll")):
        return ""
    options = ((option["text"],) for option in poll["options"])
    items = format_html_join("", "<li>{}</li>", options)
    return format_html('<p><a href="{}">Poll</a></p><ul>{}</ul>', tweet_url(tweet), items)


def _render_media(tweet: Tweet) -> str:
    """Renders the attachments. Documents, sounds and sensitive media become links to the post."""
    url = tweet_url(tweet)
    if tweet["media"] and (tweet["sensitive"] or tweet["content_warning"]):
        return format_html('<p><a href="{}">Show the sensitive media</a></p>', url)
    names = ((url, media["name"] or kind_label(media)) for media in listed_media(tweet["media"]))
    images = format_html_join(
        "",
        '<p><a href="{}"><img src="{}" alt="{}"></a></p>',
        (
            (media["url"], media["preview_url"], media["alt"] or kind_label(media))
            for media in embeddable_media(tweet)
        ),
    )
    return images + format_html_join("", '<p><a href="{}">{}</a></p>', names)


def _clean(text: str) -> str:
    return _INVALID_XML_PATTERN.sub("", text)
