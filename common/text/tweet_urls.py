"""Reads the URLs of tweets and profiles, such as https://example.com/@alice/924469964716852614."""

import re
from typing import NamedTuple

from django.conf import settings

from common.ids import parse_id

_TWEET_URL = re.compile(
    r"(?:https?://)?(?P<host>[^/\s\"]+)/(?:@[\w.-]+(?P<remote>@[\w.:-]+)?|t|ap/tweets)"
    r"/(?P<id>[0-9]{10,19})/?(?:[?#]\S*)?",
    re.IGNORECASE | re.ASCII,
)
_PROFILE_URL = re.compile(
    r"(?:https?://)?(?P<host>[^/\s\"]+)/@(?P<name>[\w.-]+(?:@[\w.:-]+)?)(?:/[a-z]+)?/?(?:[?#]\S*)?",
    re.IGNORECASE | re.ASCII,
)


class ProfileUrl(NamedTuple):
    host: str  # in lower case, with the port
    username: str


class TweetUrl(NamedTuple):
    host: str  # in lower case, with the port
    tweet_id: int


def parse_tweet_url(text: str) -> TweetUrl | None:
    """Parses a tweet's URL on any host, because a site may have several hostnames."""
    match = _TWEET_URL.fullmatch(text)
    if match is None or (tweet_id := parse_id(match["id"].lstrip("0"))) is None:
        return None
    if match["remote"] and not settings.FEDERATES:
        return None
    return TweetUrl(match["host"].lower(), tweet_id)


def parse_profile_url(text: str) -> ProfileUrl | None:
    """Parses the URL of a profile or of one of its tabs, on any host."""
    match = _PROFILE_URL.fullmatch(text)
    return ProfileUrl(match["host"].lower(), match["name"]) if match else None
