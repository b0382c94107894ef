"""Links to this site's own tweets. Pages embed a linked tweet like a quoted tweet."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import batched
from typing import cast
from urllib.parse import urlsplit

from django.conf import settings

from common.errors import TooMany, Unauthenticated, Unavailable
from common.http.pagination import MAX_LIMIT
from common.ids import possible_tweet_ids
from common.text.tweet_urls import parse_tweet_url
from operations.json_types import Tweet
from tweets import operations
from web.display.page_tweets import PageTweet


def find_own_tweet_id(url: str) -> str | None:
    parsed = parse_tweet_url(url)
    is_own = parsed and parsed.host == urlsplit(settings.SITE_URL).netloc.lower()
    return str(parsed.tweet_id) if parsed and is_own else None


def add_linked_tweets(tweets: Iterable[Tweet | None]) -> None:
    """Sets `linked` in each tweet or nested reply that links to a tweet of this site.

    The linked tweets are fetched in batches, with the visitor's permissions. If that fails,
    `linked` is not set, and the page shows a plain link.
    """
    links = [(tweet, id) for tweet in _walk(tweets) if (id := _find_linked_id(tweet))]
    with suppress(Unavailable, TooMany, Unauthenticated):
        for batch in batched(links, MAX_LIMIT):
            ids = ",".join(id for _, id in batch)
            linked_by = ",".join(tweet["user_id"] for tweet, _ in batch)
            linked_tweets = operations.look_up_linked(ids, linked_by)["tweets"]
            for (tweet, _), linked in zip(batch, linked_tweets, strict=True):
                if linked:
                    cast(PageTweet, tweet)["linked"] = linked


def _walk(tweets: Iterable[Tweet | None]) -> Iterator[Tweet]:
    for tweet in filter(None, tweets):
        yield tweet
        yield from _walk(tweet.get("replies", ()))


def _find_linked_id(tweet: Tweet) -> str | None:
    """Returns the id in the first link to another tweet of this site, or None for a quote."""
    links = (tweet["entities"] or {}).get("urls")
    if not links or tweet.get("quote_of") or tweet.get("quote_detached"):
        return None
    ids = (find_own_tweet_id(tweet["content"][link["start"] : link["end"]]) for link in links)
    own_id = int(tweet["id"])
    return next((id for id in ids if id and own_id not in possible_tweet_ids(int(id))), None)
