"""Links to this site's own tweets. Pages show such a tweet as they show a quoted one."""

from collections.abc import Iterable, Iterator
from urllib.parse import urlsplit

from django.conf import settings

from common.errors import TooMany, Unauthenticated, Unavailable
from common.text.tweet_urls import parse_tweet_url
from hydration.shapes import Json
from web.lookups import get_tweets


def find_own_tweet_id(url: str) -> str | None:
    parsed = parse_tweet_url(url)
    is_own = parsed and parsed.host == urlsplit(settings.SITE_URL).netloc.lower()
    return str(parsed.tweet_id) if parsed and is_own else None


def add_linked(tweets: Iterable[Json | None]) -> None:
    """Sets `linked` in the tweets and their nested replies, with one look-up as the visitor.

    A link stays only a link if the visitor may not see its tweet or mutes one of its words, if it
    leads to a direct message, and during an outage.
    """
    linking = [(tweet, id) for tweet in _walk(tweets) if (id := _find_linked_id(tweet))]
    try:
        found = get_tweets({id for _, id in linking}, mark_muted=True)
    except (Unavailable, TooMany, Unauthenticated):
        return
    shown = {
        tweet["id"]: tweet
        for tweet in found
        if tweet["visibility"] != "mentioned" and not tweet.get("filtered")
    }
    for tweet, id in linking:
        if id in shown:
            tweet["linked"] = shown[id]


def _walk(tweets: Iterable[Json | None]) -> Iterator[Json]:
    for tweet in filter(None, tweets):
        yield tweet
        yield from _walk(tweet.get("replies", ()))


def _find_linked_id(tweet: Json) -> str | None:
    """That of the first such link. A quote shows only the tweet that it quotes."""
    links = (tweet["entities"] or {}).get("urls")
    if not links or tweet.get("quote_of"):
        return None
    ids = (find_own_tweet_id(tweet["content"][link["start"] : link["end"]]) for link in links)
    return next((id for id in ids if id and id != tweet["id"]), None)
