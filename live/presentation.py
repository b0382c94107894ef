"""Turns the log's records into events for each subscriber."""

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

import orjson

from common.live.dialects import Delivery
from common.live.log import (
    DELETED,
    EDITED,
    EVERYTHING,
    FOLLOW_REQUEST,
    HIDDEN,
    HOME,
    MUTED,
    NOTHING_LOST,
    NOTIFICATION,
    PUBLIC,
    RESET,
    THREADS,
    TWEET,
    UNREAD,
    Record,
)
from grpc_services.clients import notifications
from grpc_services.clients.accounts import Pair
from grpc_services.clients.filters import Context
from hydration.assembly import HydratedTweet
from hydration.audiences import load_for_viewers
from hydration.filters import NO_FILTERS, Filters, find_filters
from hydration.messages import is_message
from hydration.people import show_people_to
from hydration.replies import find_reply, is_side_talk
from hydration.shapes import Json
from live.positions import EventId
from live.subscriber import Event, Subscriber

Topics = tuple[str, ...]
Tweets = Mapping[tuple[int, int], HydratedTweet]  # by entry and viewer

# The context of muted words, by the kind of a topic.
_CONTEXTS: dict[str, Context] = {
    HOME: "home",
    PUBLIC: "public",
    "tag": "public",
    "author": "home",
    "tweet": "threads",
}
_COUNTS = ("num_likes", "num_replies", "num_reposts", "num_quotes")


class Matched(NamedTuple):
    """A record, and the subscribers whom it concerns with their topics."""

    id: EventId
    record: Record
    subscribers: Mapping[Subscriber, Topics]


def merge_edits(matched: Sequence[Matched]) -> list[Matched]:
    """Keeps the last edit of each tweet, for the subscribers of all its edits."""
    last: dict[int, Matched] = {}
    for one in matched:
        if one.record.event == EDITED:
            subscribers = dict(one.subscribers)
            if earlier := last.get(one.record.subject_id):
                for subscriber, topics in earlier.subscribers.items():
                    others = subscribers.get(subscriber, ())
                    subscribers[subscriber] = tuple(dict.fromkeys((*topics, *others)))
            last[one.record.subject_id] = one._replace(subscribers=subscribers)
    merged = []
    for one in reversed(matched):
        if one.record.event != EDITED:
            merged.append(one)
        elif edit := last.pop(one.record.subject_id, None):
            merged.append(edit)
    return merged[::-1]


def present(matched: Sequence[Matched]) -> list[tuple[Subscriber, Event]]:
    """The events in the order of the records. Subscribers who may not see one get none.

    Takes a fixed number of calls to the services for all tweets.
    """
    tweets = _load_tweets(matched)
    filters = find_filters(tweets)
    side_talk = _find_side_talk(matched, tweets)
    received = _load_notifications(matched)
    unread = _count_unread(matched)
    asking = _load_asking(matched)
    presented = []
    for id, record, subscribers in matched:
        made: dict[tuple[bytes, Topics], Event] = {}  # equal events share their text
        for subscriber, topics in subscribers.items():
            if EVERYTHING in topics:
                topics = tuple(sorted(subscriber.topics))
            if record.event in (TWEET, EDITED):
                key = (record.subject_id, subscriber.viewer_id)
                tweet = tweets.get(key)
                if tweet and (own := filters.get(subscriber.viewer_id)):
                    tweet, topics = _filter(tweet, topics, own, is_new=record.event == TWEET)
                data, topics = _show_tweet(tweet, topics)
                if data and record.event == TWEET and HOME in topics and key in side_talk:
                    data = data[:-1] + b',"side_talk":true}'
            elif record.event == NOTIFICATION:
                data = received.get(record.subject_id)
            elif record.event == UNREAD:
                data = unread.get((id, subscriber))
            elif record.event == FOLLOW_REQUEST:
                user = asking.get((subscriber.viewer_id, record.subject_id))
                data = _dump(user=user) if user else None
            elif record.event == RESET and record.subject_id == NOTHING_LOST and subscriber.client:
                data = None  # a dialect cannot ask for a reload, and its later events are right
            else:
                data = _show(record)
            if data is not None:
                if (event := made.get((data, topics))) is None:
                    event = made[data, topics] = Event(record.event, data, topics, id)
                presented.append((subscriber, event))
    return _translate(presented)


def _translate(presented: list[tuple[Subscriber, Event]]) -> list[tuple[Subscriber, Event]]:
    """Gives the events of dialects' clients their frames, in one batch for each dialect."""
    batches: dict[Callable[..., list[Sequence[str]]], dict[int, Delivery]] = {}
    for place, (subscriber, event) in enumerate(presented):
        if client := subscriber.client:
            batches.setdefault(client.translate, {})[place] = Delivery(
                client, event.name, event.data, event.topics
            )
    for translate, deliveries in batches.items():
        for place, frames in zip(deliveries, translate(list(deliveries.values())), strict=True):
            subscriber, event = presented[place]
            presented[place] = subscriber, replace(event, frames=frames)
    return presented


def present_counts(
    subscribers: Mapping[int, Collection[Subscriber]],
) -> list[tuple[Subscriber, bytes]]:
    """These tweets' likes, replies, reposts and quotes, with their polls and link previews."""
    viewers = {id: {one.viewer_id for one in found} for id, found in subscribers.items()}
    tweets = load_for_viewers(viewers)
    texts: dict[bytes, bytes] = {}  # by the tweet's JSON: a poll differs between viewers
    presented = []
    for id, found in subscribers.items():
        for subscriber in found:
            tweet = tweets.get((id, subscriber.viewer_id))
            if tweet and tweet.is_visible:
                if tweet.json not in texts:
                    texts[tweet.json] = _show_counts(id, orjson.loads(tweet.json))
                presented.append((subscriber, texts[tweet.json]))
    return presented


def _show_counts(id: int, tweet: Json) -> bytes:
    names = (*_COUNTS, *filter(tweet.get, ("poll", "link_preview")))
    return _dump(id=str(id), **{name: tweet[name] for name in names})


def _load_tweets(matched: Sequence[Matched]) -> Tweets:
    viewers: dict[int, set[int]] = {}
    for _, record, subscribers in matched:
        if record.event in (TWEET, EDITED):
            found = viewers.setdefault(record.subject_id, set())
            found.update(one.viewer_id for one in subscribers)
    return load_for_viewers(viewers)


def _find_side_talk(matched: Sequence[Matched], tweets: Tweets) -> set[tuple[int, int]]:
    """The new entries of timelines that the view `conversations` leaves out, with their viewers."""
    new = {
        (record.subject_id, subscriber.viewer_id)
        for _, record, subscribers in matched
        if record.event == TWEET and HOME in record.topics
        for subscriber in subscribers
    }
    replies = {key: reply for key in new & tweets.keys() if (reply := find_reply(tweets[key]))}
    viewers: dict[int, set[int]] = {}
    for (_, viewer_id), reply in replies.items():
        viewers.setdefault(reply.parent_id, set()).add(viewer_id)
    found = load_for_viewers(viewers)
    filters = find_filters(found)
    parents = {
        (id, viewer_id): parent
        for (id, viewer_id), parent in found.items()
        if not (is_message(parent) or filters.get(viewer_id, NO_FILTERS).hides(parent, "home"))
    }
    private = set(filter(is_message, set(tweets.values())))  # many viewers share one
    messages = {key for key in new & tweets.keys() if tweets[key] in private}
    return messages | {
        (id, viewer_id)
        for (id, viewer_id), reply in replies.items()
        if is_side_talk(
            tweets[id, viewer_id], parents.get((reply.parent_id, viewer_id)), viewer_id=viewer_id
        )
    }


def _load_notifications(matched: Sequence[Matched]) -> dict[int, bytes]:
    ids = [record.subject_id for _, record, _ in matched if record.event == NOTIFICATION]
    return notifications.show_notifications(ids)


def _count_unread(matched: Sequence[Matched]) -> dict[tuple[EventId, Subscriber], bytes]:
    """The numbers of unread notifications. Only the last event of each subscriber has one."""
    last = {
        subscriber: id
        for id, record, subscribers in matched
        if record.event == UNREAD
        for subscriber in subscribers
    }
    numbers = notifications.get_unread({subscriber.viewer_id for subscriber in last})
    return {
        (id, subscriber): _show_unread(numbers[subscriber.viewer_id])
        for subscriber, id in last.items()
    }


def _show_unread(unread: notifications.Unread) -> bytes:
    if unread.messages:
        return _dump(unread=unread.total, messages=unread.messages)
    return _dump(unread=unread.total)


def _load_asking(matched: Sequence[Matched]) -> dict[Pair, Json]:
    """Those who ask to follow, as the asked ones see them."""
    return show_people_to(
        {
            (subscriber.viewer_id, record.subject_id)
            for _, record, subscribers in matched
            if record.event == FOLLOW_REQUEST
            for subscriber in subscribers
        }
    )


def _filter(
    tweet: HydratedTweet, topics: Topics, filters: Filters, *, is_new: bool
) -> tuple[HydratedTweet, Topics]:
    """Applies muted words. An edit is only folded, because the client may show the tweet."""
    contexts = {topic: _CONTEXTS.get(topic.partition(":")[0]) for topic in topics}
    kept = {
        topic: context
        for topic, context in contexts.items()
        if not (is_new and context and filters.hides(tweet, context))
    }
    shown_in: list[Context] = [context for context in kept.values() if context]
    return filters.fold(tweet, *shown_in), tuple(kept)


def _show_tweet(tweet: HydratedTweet | None, topics: Topics) -> tuple[bytes | None, Topics]:
    """The tweet, and those of the topics that don't leave it out. None if no one shows it."""
    if tweet is None or not tweet.is_visible:
        return None, ()
    if tweet.left_out_until > time.time():
        topics = tuple(topic for topic in topics if not _is_timeline(topic))
    return tweet.json if topics else None, topics


def _is_timeline(topic: str) -> bool:
    return topic in (HOME, PUBLIC, THREADS) or topic.startswith(("tag:", "author:"))


def _show(record: Record) -> bytes:
    if record.event == DELETED:
        return _dump(id=str(record.subject_id))
    if record.event in (HIDDEN, MUTED):
        return _dump(user_id=str(record.subject_id))
    return b"{}"


def _dump(**data: Any) -> bytes:
    return orjson.dumps(data)
