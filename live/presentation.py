"""Turns the log's records into events for each subscriber."""

import time
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache, partial
from typing import Any, NamedTuple

import orjson

from common.live.gateway_protocols import Delivery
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
    REPEAT,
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
from hydration.audiences import load_counts, load_for_viewers
from hydration.filters import NO_FILTERS, Filters, find_filters
from hydration.messages import is_message
from hydration.people import serialize_people_for_viewers
from hydration.replies import find_reply, is_unrelated_reply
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
_BRIEF_IDS = ("id", "parent_id", "entry_id", "group_id")
_COUNT_FIELDS = ("num_likes", "num_replies", "num_reposts", "num_quotes")


class MatchedRecord(NamedTuple):
    """A record, and the subscribers whom it concerns with their topics."""

    id: EventId
    record: Record
    subscribers: Mapping[Subscriber, Topics]


def merge_edits(matches: Sequence[MatchedRecord]) -> list[MatchedRecord]:
    """Keeps the last edit of each tweet, for the subscribers of all its edits."""
    last_edits: dict[int, MatchedRecord] = {}
    for match in matches:
        if match.record.event == EDITED:
            subscribers = dict(match.subscribers)
            if earlier_edit := last_edits.get(match.record.subject_id):
                for subscriber, topics in earlier_edit.subscribers.items():
                    later_topics = subscribers.get(subscriber, ())
                    subscribers[subscriber] = tuple(dict.fromkeys((*topics, *later_topics)))
            last_edits[match.record.subject_id] = match._replace(subscribers=subscribers)
    merged_matches = []
    for match in reversed(matches):
        if match.record.event != EDITED:
            merged_matches.append(match)
        elif edit := last_edits.pop(match.record.subject_id, None):
            merged_matches.append(edit)
    return merged_matches[::-1]


def present(matches: Sequence[MatchedRecord]) -> list[tuple[Subscriber, Event]]:
    """Returns the events in the records' order, for the subscribers who may see them.

    The number of calls to other services does not depend on the number of tweets.
    """
    tweets = _load_tweets(matches)
    filters = find_filters(tweets)
    side_talk = _find_side_talk(matches, tweets)
    notification_json = _load_notifications(matches)
    unread_json = _count_unread(matches)
    requesters = _load_follow_requesters(matches)
    abridge = cache(_abridge)
    events = []
    for id, record, subscribers in matches:
        shared_events: dict[tuple[bytes, Topics], Event] = {}  # equal events share their text
        for subscriber, topics in subscribers.items():
            if EVERYTHING in topics:
                topics = tuple(sorted(subscriber.subscriptions))
            if record.event in (TWEET, EDITED):
                key = (record.subject_id, subscriber.viewer_id)
                tweet = tweets.get(key)
                if tweet and (viewer_filters := filters.get(subscriber.viewer_id)):
                    tweet, topics = _filter(
                        tweet, topics, viewer_filters, is_new=record.event == TWEET
                    )
                data, topics = _serialize_tweet(tweet, topics)
                if data and record.event == TWEET and subscriber.is_brief:
                    data = abridge(data)
                if data and record.event == TWEET and HOME in topics and key in side_talk:
                    data = data[:-1] + b',"side_talk":true}'
                if data and REPEAT in record.topics:
                    data = data[:-1] + b',"repeats":true}'
            elif record.event == NOTIFICATION:
                data = notification_json.get(record.subject_id)
            elif record.event == UNREAD:
                data = unread_json.get((id, subscriber))
            elif record.event == FOLLOW_REQUEST:
                user = requesters.get((subscriber.viewer_id, record.subject_id))
                data = _dump(user=user) if user else None
            elif record.event == RESET and record.subject_id == NOTHING_LOST and subscriber.client:
                # A gateway's protocol has no reload event. Nothing was lost, so the client can
                # simply continue.
                data = None
            else:
                data = _serialize_record(record)
            if data is not None:
                if (event := shared_events.get((data, topics))) is None:
                    event = shared_events[data, topics] = Event(record.event, data, topics, id)
                events.append((subscriber, event))
    return _translate(events)


def _translate(events: list[tuple[Subscriber, Event]]) -> list[tuple[Subscriber, Event]]:
    """Adds the translated frames to the events of gateways' clients, in one batch per protocol."""
    batches: dict[Callable[..., list[Sequence[str]]], dict[int, Delivery]] = {}
    for index, (subscriber, event) in enumerate(events):
        if client := subscriber.client:
            batches.setdefault(client.translate, {})[index] = Delivery(
                client, event.name, event.data, event.topics
            )
    for translate, deliveries in batches.items():
        for index, frames in zip(deliveries, translate(list(deliveries.values())), strict=True):
            subscriber, event = events[index]
            events[index] = subscriber, replace(event, frames=frames)
    return events


def present_counts(
    subscribers: Mapping[int, Collection[Subscriber]],
) -> list[tuple[Subscriber, bytes]]:
    """Returns the tweets' counts, polls and link previews for each subscriber who watches them."""
    viewers = {
        id: {subscriber.viewer_id for subscriber in watchers}
        for id, watchers in subscribers.items()
    }
    tweets = load_counts(viewers)
    texts: dict[bytes, bytes] = {}  # by the tweet's JSON: a poll differs between viewers
    payloads = []
    for id, watchers in subscribers.items():
        for subscriber in watchers:
            tweet = tweets.get((id, subscriber.viewer_id))
            if tweet and tweet.is_visible:
                if tweet.json not in texts:
                    texts[tweet.json] = _serialize_counts(id, orjson.loads(tweet.json))
                payloads.append((subscriber, texts[tweet.json]))
    return payloads


def _serialize_counts(id: int, tweet: Json) -> bytes:
    names = (*_COUNT_FIELDS, *filter(tweet.get, ("poll", "link_preview")))
    return _dump(id=str(id), **{name: tweet[name] for name in names})


def _load_tweets(matches: Sequence[MatchedRecord]) -> Tweets:
    viewers: dict[int, set[int]] = {}
    marked_for: dict[int, set[int]] = {}
    timeline_ids = set()
    for _, record, subscribers in matches:
        if record.event in (TWEET, EDITED):
            viewer_ids = viewers.setdefault(record.subject_id, set())
            viewer_ids.update(subscriber.viewer_id for subscriber in subscribers)
            marked_for.setdefault(record.subject_id, set()).update(
                subscriber.viewer_id
                for subscriber in subscribers
                if record.event == EDITED or not subscriber.is_brief
            )
            if any(map(_is_timeline, set().union(*subscribers.values()))):
                timeline_ids.add(record.subject_id)
    in_timelines = {id: viewers.pop(id) for id in timeline_ids}
    load = partial(load_for_viewers, marked_for=marked_for)
    return load(in_timelines) | load(viewers, for_timelines=False)


def _find_side_talk(matches: Sequence[MatchedRecord], tweets: Tweets) -> set[tuple[int, int]]:
    """Returns the (entry, viewer) pairs of new entries that `view=conversations` leaves out.

    These are direct messages and unrelated replies. Their events get the flag `side_talk`.
    """
    new_keys = {
        (record.subject_id, subscriber.viewer_id)
        for _, record, subscribers in matches
        if record.event == TWEET and HOME in record.topics
        for subscriber in subscribers
    }
    replies = {key: reply for key in new_keys & tweets.keys() if (reply := find_reply(tweets[key]))}
    viewers: dict[int, set[int]] = {}
    for (_, viewer_id), reply in replies.items():
        viewers.setdefault(reply.parent_id, set()).add(viewer_id)
    loaded_parents = load_for_viewers(viewers, marked_for={})
    filters = find_filters(loaded_parents)
    parents = {
        (id, viewer_id): parent
        for (id, viewer_id), parent in loaded_parents.items()
        if not (is_message(parent) or filters.get(viewer_id, NO_FILTERS).hides(parent, "home"))
    }
    direct_messages = set(filter(is_message, set(tweets.values())))  # many viewers share a tweet
    message_keys = {key for key in new_keys & tweets.keys() if tweets[key] in direct_messages}
    return message_keys | {
        (id, viewer_id)
        for (id, viewer_id), reply in replies.items()
        if is_unrelated_reply(
            tweets[id, viewer_id], parents.get((reply.parent_id, viewer_id)), viewer_id=viewer_id
        )
    }


def _load_notifications(matches: Sequence[MatchedRecord]) -> dict[int, bytes]:
    ids = [record.subject_id for _, record, _ in matches if record.event == NOTIFICATION]
    return notifications.serialize_notifications(ids)


def _count_unread(matches: Sequence[MatchedRecord]) -> dict[tuple[EventId, Subscriber], bytes]:
    """Returns the counts of unread notifications, only for each subscriber's last event."""
    last_event_ids = {
        subscriber: id
        for id, record, subscribers in matches
        if record.event == UNREAD
        for subscriber in subscribers
    }
    numbers = notifications.get_unread({subscriber.viewer_id for subscriber in last_event_ids})
    return {
        (id, subscriber): _serialize_unread(numbers[subscriber.viewer_id])
        for subscriber, id in last_event_ids.items()
    }


def _serialize_unread(unread: notifications.Unread) -> bytes:
    if unread.messages:
        return _dump(unread=unread.total, messages=unread.messages)
    return _dump(unread=unread.total)


def _load_follow_requesters(matches: Sequence[MatchedRecord]) -> dict[Pair, Json]:
    """Returns each follow requester as the requested user sees them."""
    return serialize_people_for_viewers(
        {
            (subscriber.viewer_id, record.subject_id)
            for _, record, subscribers in matches
            if record.event == FOLLOW_REQUEST
            for subscriber in subscribers
        }
    )


def _filter(
    tweet: HydratedTweet, topics: Topics, filters: Filters, *, is_new: bool
) -> tuple[HydratedTweet, Topics]:
    """Applies the viewer's muted words, and returns the tweet and its remaining topics.

    An edited tweet is folded instead of hidden, because the client may already be showing it.
    """
    contexts = {topic: _CONTEXTS.get(topic.partition(":")[0]) for topic in topics}
    remaining_contexts = {
        topic: context
        for topic, context in contexts.items()
        if not (is_new and context and filters.hides(tweet, context))
    }
    fold_contexts: list[Context] = [context for context in remaining_contexts.values() if context]
    return filters.fold(tweet, *fold_contexts), tuple(remaining_contexts)


def _serialize_tweet(tweet: HydratedTweet | None, topics: Topics) -> tuple[bytes | None, Topics]:
    """Returns the tweet's JSON and the topics that show it. The JSON is None if no topic does."""
    if tweet is None or not tweet.is_visible:
        return None, ()
    if tweet.is_hidden_repost or tweet.left_out_until > time.time():
        topics = tuple(topic for topic in topics if not _is_timeline(topic))
    elif tweet.is_for_list:
        topics = tuple(topic for topic in topics if topic != HOME)
    return tweet.json if topics else None, topics


def _abridge(json: bytes) -> bytes:
    """Returns the fields of a new tweet by which a client counts it."""
    tweet = orjson.loads(json)
    ids = {name: tweet[name] for name in _BRIEF_IDS if name in tweet}
    users = {
        name: {"username": tweet[name]["username"]}
        for name in ("author", "reposted_by")
        if tweet.get(name)
    }
    return _dump(**ids, **users)


def _is_timeline(topic: str) -> bool:
    return topic in (HOME, PUBLIC, THREADS) or topic.startswith(("tag:", "author:"))


def _serialize_record(record: Record) -> bytes:
    if record.event == DELETED:
        return _dump(id=str(record.subject_id))
    if record.event in (HIDDEN, MUTED):
        return _dump(user_id=str(record.subject_id))
    if record.event == RESET and record.subject_id == NOTHING_LOST:
        return _dump(nothing_lost=True)
    return b"{}"


def _dump(**data: Any) -> bytes:
    return orjson.dumps(data)
