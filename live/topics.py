"""Parses and validates the topics to which clients subscribe."""

from collections.abc import Collection, Iterable

from common.errors import Invalid, NotFound
from common.ids import parse_id
from common.live.log import HOME, NOTIFICATIONS, PUBLIC
from common.text.tags import require_hashtag

# These limits are per connection.
MAX_TOPICS = 100
MAX_WATCHED_TWEETS = 100
DEFAULT_TOPICS = (HOME, NOTIFICATIONS)
_TWEET_PREFIX = "tweet:"


def parse_topics(names: Iterable[str]) -> set[str]:
    """Returns the normalized topic names. Raises `Invalid` for an unknown topic."""
    return {_parse(name) for name in names}


def check_topic_count(topics: Collection[str]) -> None:
    if len(topics) > MAX_TOPICS:
        raise _invalid(f"must be {MAX_TOPICS} subscriptions at most")


def tweet_of(topic: str) -> int | None:
    """Returns the tweet id of a `tweet:ID` topic, which carries that tweet's replies."""
    return parse_id(topic.removeprefix(_TWEET_PREFIX)) if topic.startswith(_TWEET_PREFIX) else None


def _parse(name: str) -> str:
    if name in (HOME, NOTIFICATIONS, PUBLIC) or tweet_of(name):
        return name
    kind, _, tag = name.partition(":")
    if kind == "tag":
        try:
            return f"tag:{require_hashtag(tag)}"
        except NotFound:
            pass
    raise _invalid("must be home, notifications, public, tag:NAME or tweet:ID")


def _invalid(problem: str) -> Invalid:
    return Invalid.of_field("subscribe", problem)
