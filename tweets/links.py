"""The link of a tweet that gets a preview."""

from collections.abc import Collection
from urllib.parse import urlsplit

from django.conf import settings

from common.text.links import find_urls
from grpc_services.clients.links import Link
from grpc_services.words import PUBLIC, UNLISTED
from tweets.models import Tweet

_MAX_LENGTH = 2000


def get_links(tweet_ids: Collection[int]) -> dict[int, Link]:
    tweets = Tweet.objects.tweets().filter(id__in=tweet_ids)
    return {tweet.id: Link(tweet.user_id, url) for tweet in tweets if (url := find_link(tweet))}


def find_link(tweet: Tweet, content: str | None = None) -> str | None:
    """The first link to another site, with a scheme. `content` replaces the tweet's.

    Private tweets get no preview, because a request would reveal their link, and might spend one
    that works only once.
    """
    if tweet.visibility not in (PUBLIC, UNLISTED) or tweet.imported or tweet.is_preview_removed:
        return None
    if tweet.media or tweet.poll or tweet.quote_of:
        return None
    text = tweet.content if content is None else content
    urls = (_with_scheme(text[start:end]) for start, end in find_urls(text))
    return next((url for url in urls if len(url) <= _MAX_LENGTH and _is_foreign(url)), None)


def _with_scheme(url: str) -> str:
    """As the pages link it."""
    return url if url.lower().startswith(("http://", "https://")) else f"http://{url}"


def _is_foreign(url: str) -> bool:
    try:
        return _find_place(url) != _find_place(settings.SITE_URL)
    except ValueError:
        return False


def _find_place(url: str) -> tuple[str, int | None]:
    """The host and the port. The usual ports count as one, because one redirects to the other."""
    parts = urlsplit(url)
    return (parts.hostname or "").removesuffix("."), None if parts.port in (80, 443) else parts.port
