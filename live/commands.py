"""The messages of a WebSocket's client: JSON objects that change its subscriptions."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Any

import orjson

from common.errors import NotFound, TooMany
from common.http.exceptions import handle
from common.http.json import read_json
from common.http.serializers import FlagField, ListField, StrictSerializer, TextField
from common.http.throttling import local_tokens, rate_of
from common.ids import parse_id
from common.live import presence
from hydration.read import load
from live.positions import START, EventId, parse_event_id
from live.subscriber import Subscriber
from live.topics import MAX_WATCHED_TWEETS, check_topic_count, parse_topics, tweet_of


class CommandBody(StrictSerializer):
    subscribe = ListField(child=TextField(), default=list)
    unsubscribe = ListField(child=TextField(), default=list)
    watch = ListField(child=TextField(), default=None, max_length=MAX_WATCHED_TWEETS)
    resume = TextField(default=None)  # the id of the last event that the client has
    brief = FlagField(default=None)


_COMMAND_SERIALIZER = CommandBody()


@dataclass(frozen=True, slots=True, kw_only=True)
class Command:
    topics: Collection[str]  # all subscriptions from now on
    watched_tweet_ids: Collection[int]  # all tweets that the client shows
    resume: EventId | None
    is_brief: bool


def apply_command(subscriber: Subscriber, content: bytes) -> Command:
    """Validates the message and registers its subscriptions. Runs in a thread."""
    count_message(subscriber.viewer_id)
    body: Any = _COMMAND_SERIALIZER.run_validation(read_json(content))
    topics = set(subscriber.subscriptions) - parse_topics(body["unsubscribe"])
    added_topics = parse_topics(body["subscribe"]) - topics
    _check_visible(added_topics, subscriber.viewer_id)
    topics |= added_topics
    check_topic_count(topics)
    if added_topics:
        presence.connect(subscriber.id, user_id=subscriber.viewer_id, topics=topics)
    watched_ids = (
        subscriber.watched_tweet_ids if body["watch"] is None else parse_watched(body["watch"])
    )
    return Command(
        topics=topics,
        watched_tweet_ids=watched_ids,
        resume=read_last_id(body["resume"]),
        is_brief=subscriber.is_brief if body["brief"] is None else body["brief"],
    )


def parse_watched(ids: Iterable[str]) -> set[int]:
    """Parses tweet ids. Ignores malformed ids, because no tweet has them."""
    return {id for text in ids if (id := parse_id(text))}


def read_last_id(text: str | None) -> EventId | None:
    """Parses an event id. A malformed id is treated as too old, which leads to a `reset`."""
    return None if text is None else parse_event_id(text) or EventId("", START)


def serialize_error(error: Exception) -> bytes:
    """Returns the error's JSON in the API's format."""
    return orjson.dumps(handle(error, {}).data["error"])


def count_message(user_id: int) -> None:
    rate = rate_of("read")
    verdict = rate and local_tokens.spend("read", str(user_id), rate)
    if verdict and verdict.wait:
        raise TooMany("too many messages: wait a moment", retry_after=verdict.wait)


def _check_visible(topics: set[str], viewer_id: int) -> None:
    """Raises `NotFound` for a thread that the viewer may not see."""
    ids = {id for topic in topics if (id := tweet_of(topic))}
    visible_ids = {
        tweet.tweet_id for tweet in load(sorted(ids), viewer_id=viewer_id) if tweet.is_visible
    }
    if ids - visible_ids:
        raise NotFound(f"there is no tweet {min(ids - visible_ids)}")
