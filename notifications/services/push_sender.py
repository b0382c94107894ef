"""Sends the waiting pushes concurrently. A push service that hangs delays only its own pushes."""

import logging
import time
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import Future, wait
from datetime import timedelta
from typing import NamedTuple

import orjson
from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone, translation

from common.ids import created_at
from common.observability.metrics import PUSH_LAG, PUSHES
from common.outgoing import client as outgoing
from grpc_services.clients import accounts
from grpc_services.clients.languages import get_page_languages
from grpc_services.clients.tweets import ThreadMute, find_thread_mutes
from hydration.shapes import Json
from hydration.visibility import NO_RELATION, is_listed
from notifications.models import Push, Subscription
from notifications.pages import serialize_for_recipients
from notifications.push import app_tokens, payloads
from notifications.push.encryption import TTL, PushEncryptor
from notifications.push.selectors import find_ended_ids, find_subscriptions
from notifications.services.push_keys import get_private_key
from notifications.services.push_queue import delete_pushes, lease_pushes, retry_push

log = logging.getLogger(__name__)

BATCH_SIZE = 200
MAX_CONCURRENT_REQUESTS = 500
_RUN_SECONDS = 5.0  # a busy sender returns after this time, so that its process can stop
_WAIT_SECONDS = 0.05  # how long it waits for responses before it looks for new pushes
# The sender waits this much longer for each request that it has just started. Without this wait,
# the next lease would find most of a host's slots taken, and small batches cost more for each push.
_WAIT_SECONDS_PER_REQUEST = 0.001
_MUTE_RECHECK_AGE = timedelta(seconds=5)  # a younger push had its mutes checked when it was queued
_GONE_STATUSES = (404, 410)
_TEMPORARY_STATUSES = (408, 429)


class _Request(NamedTuple):
    push: Push
    subscription: Subscription


class Sender:
    """Sends pushes. One thread calls `run` repeatedly, and requests continue between the calls."""

    def __init__(self, client: outgoing.Client) -> None:
        self._client = client
        self._encryptor = PushEncryptor(get_private_key())
        self._requests: dict[Future[outgoing.Response], _Request] = {}

    @property
    def is_idle(self) -> bool:
        return not self._requests

    def run(self) -> None:
        """Sends due pushes until none is due and no response has arrived, or time runs out."""
        until = time.monotonic() + _RUN_SECONDS
        while time.monotonic() < until:
            pushes = self._lease()
            futures = self._start(pushes)
            seconds = _WAIT_SECONDS + _WAIT_SECONDS_PER_REQUEST * len(futures)
            wait(futures if pushes else self._requests, timeout=seconds)
            done = [future for future in self._requests if future.done()]
            self._finish({future: self._requests.pop(future) for future in done})
            if not pushes and not done:
                return

    def _lease(self) -> list[Push]:
        running = [request.push for request in self._requests.values()]
        return lease_pushes(
            min(BATCH_SIZE, MAX_CONCURRENT_REQUESTS - len(running)), running=running
        )

    def _start(self, pushes: Sequence[Push]) -> list[Future[outgoing.Response]]:
        """Prepares and encrypts the pushes, and starts their requests.

        Each step is done for the whole batch before the next step begins, so that the HTTP client's
        thread seldom competes for the GIL.
        """
        messages = list(_prepare(pushes)) if pushes and settings.PUSH else []
        posts = [
            outgoing.Post(
                subscription.endpoint,
                *self._encryptor.encrypt(payload, subscription, tag=tag),
            )
            for (_, subscription), payload, tag in messages
        ]
        requests = (request for request, _, _ in messages)
        futures = dict(zip(self._client.post_all(posts), requests, strict=True))
        self._requests |= futures
        started_ids = {request.push.id for request in futures.values()}
        if skipped_pushes := [push for push in pushes if push.id not in started_ids]:
            delete_pushes(skipped_pushes)
            PUSHES.labels("skipped").inc(len(skipped_pushes))
        return list(futures)

    def _finish(self, done: dict[Future[outgoing.Response], _Request]) -> None:
        results = [
            (request.push, _store_result(request, future)) for future, request in done.items()
        ]
        delete_pushes([push for push, result in results if result != "retried"])
        for result, count in Counter(result for _, result in results).items():
            PUSHES.labels(result).inc(count)


def _prepare(pushes: Sequence[Push]) -> Iterator[tuple[_Request, bytes, str]]:
    """Yields each payload and its tag, as the recipient would read the notification now.

    Leaves out the notifications that are read, muted or too old.
    """
    subscriptions = find_subscriptions({push.subscription_id for push in pushes})
    ended_ids = find_ended_ids(subscriptions.values())
    json_by_id = serialize_for_recipients(
        {push.notification_id for push in pushes}, with_brief_actors=True
    )
    notifications = {id: orjson.loads(json) for id, json in json_by_id.items()}
    muted_ids = _find_muted(pushes, notifications) | _find_from_hidden(pushes, notifications)
    languages = get_page_languages({push.user_id for push in pushes})
    cutoff = timezone.now() - TTL
    for push in pushes:
        subscription = subscriptions.get(push.subscription_id)
        notification = notifications.get(push.notification_id)
        if subscription is None or subscription.id in ended_ids or notification is None:
            continue
        if (
            notification["read"]
            or push.id in muted_ids
            or created_at(push.notification_id) < cutoff
        ):
            continue
        with translation.override(languages[push.user_id]):
            payload = _write_payload(notification, subscription)
        if payload:
            yield _Request(push, subscription), payload, payloads.tag_of(notification)
        else:
            ended_ids.add(subscription.id)
    if ended_ids:
        Subscription.objects.filter(id__in=ended_ids).delete()


def _find_muted(pushes: Sequence[Push], notifications: Mapping[int, Json]) -> set[int]:
    """Returns the ids of the pushes whose thread or chat was muted while they waited."""
    waited_since = timezone.now() - _MUTE_RECHECK_AGE
    pairs = {
        push.id: ThreadMute(int(tweet["id"]), push.user_id)
        for push in pushes
        if push.num_failures or push.due_at < waited_since
        if (tweet := notifications.get(push.notification_id, {}).get("tweet"))
    }
    mutes = find_thread_mutes(set(pairs.values()))
    return {id for id, pair in pairs.items() if pair in mutes}


def _find_from_hidden(pushes: Sequence[Push], notifications: Mapping[int, Json]) -> set[int]:
    """Returns the ids of pushes from limited or hidden senders whom the user does not follow."""
    pairs = {
        push.id: (push.user_id, sender_id)
        for push in pushes
        if (notification := notifications.get(push.notification_id))
        if (sender_id := payloads.find_sender_id(notification))
    }
    if not pairs:
        return set()
    hidden_ids = accounts.find_hidden({id for _, id in pairs.values()}, with_limited=True).user_ids
    hidden_pairs = {id: pair for id, pair in pairs.items() if pair[1] in hidden_ids}
    relations = accounts.find_relations(set(hidden_pairs.values()), facts=("following",))
    return {
        id
        for id, pair in hidden_pairs.items()
        if not is_listed(True, relations.get(pair, NO_RELATION))
    }


def _write_payload(notification: Json, subscription: Subscription) -> bytes | None:
    """Returns the payload for the device, or None if the app's token cannot be decrypted.

    The caller then deletes the subscription, which makes the app subscribe again.
    """
    if not subscription.app_token:
        return payloads.for_browser(notification, subscription)
    token = app_tokens.decrypt(subscription.app_token)
    return payloads.for_app(notification, subscription, token) if token else None


def _store_result(request: _Request, future: Future[outgoing.Response]) -> str:
    """Stores the effects of the response. Returns the result's label for the `PUSHES` metric."""
    push, subscription = request
    try:
        response = future.result()
    except outgoing.Refused as error:
        log.warning("a push to %s was not sent: %s", subscription.host, error)
        return "blocked"
    except outgoing.Failed as error:
        return _retry(push, str(error))

    status = response.status
    if status in _GONE_STATUSES:
        _unchanged(subscription).delete()
        return "gone"
    if status in _TEMPORARY_STATUSES or status >= 500:
        return _retry(push, f"status {status}", response.retry_after)
    refusal = 0 if 200 <= status < 300 else status
    if refusal != subscription.refusal:
        _unchanged(subscription).update(refusal=refusal)
    if refusal:
        log.warning("%s refused a push with status %s", subscription.host, status)
        return "refused"
    PUSH_LAG.observe(max(time.time() - created_at(push.notification_id).timestamp(), 0.0))
    return "sent"


def _retry(push: Push, reason: str, retry_after: timedelta = timedelta()) -> str:
    if retry_push(push, not_before=retry_after):
        return "retried"
    log.warning("a push to %s failed at each attempt: %s", push.host, reason)
    return "failed"


def _unchanged(subscription: Subscription) -> QuerySet[Subscription]:
    """Selects the subscription unless its endpoint was replaced since the request."""
    return Subscription.objects.filter(id=subscription.id, endpoint=subscription.endpoint)
