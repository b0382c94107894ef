"""The table of waiting pushes. A worker leases a push, and deletes it once it has a result."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Set
from datetime import timedelta
from itertools import batched
from typing import NamedTuple

from django.conf import settings
from django.db import connections
from django.utils import timezone

from common.database.leasing import lease
from common.database.transactions import alias, execute_with_values
from grpc_services.clients import accounts
from grpc_services.clients.accounts import Pair, Relation
from notifications.expected import Key
from notifications.models import Push, Subscription

LEASE_DURATION = timedelta(seconds=30)
# The delay before each retry. The push is dropped if the last retry fails, too.
RETRY_DELAYS = tuple(timedelta(minutes=minutes) for minutes in (0.25, 1, 5, 30, 120))
# The maximum number of concurrent requests per device, user and push service in one worker. This
# keeps unresponsive devices and services from using up all slots.
MAX_RUNNING = {"subscription_id": 4, "user_id": 16, "host": 200}

# These kinds push at most once a minute per group, and for at most `_MAX_GROUPS` groups a minute.
# For `post`, all tweets of one author count as a group.
_THROTTLED_KINDS = ("like", "repost", "follow", "follow_request", "post")
_GROUP_SECONDS = 60
_MAX_GROUPS = 30

_POLICIES_SQL = """
WITH asked (user_id) AS ({rows})
SELECT user_id, policy FROM asked JOIN notifications_subscription USING (user_id)
"""
# Written by hand, because `bulk_create` takes several times as long.
_INSERT_SQL = """
WITH new (user_id, subscription_id, notification_id, host, due_at) AS ({rows})
INSERT INTO notifications_push
    (user_id, subscription_id, notification_id, host, due_at, num_failures)
SELECT *, 0 FROM new
"""
_INSERT_BATCH_SIZE = 1000
_DELETE_SQL = "DELETE FROM notifications_push WHERE id IN ({rows})"


class Devices(NamedTuple):
    """The data that decides which notifications are pushed. It is read before the transaction."""

    user_ids: Set[int] = frozenset()  # the recipients who have a subscription
    relations: Mapping[Pair, Relation] = {}  # only for recipients whose policy needs them


def find_devices(keys: Collection[Key]) -> Devices:
    if not keys or not settings.PUSH:
        return Devices()
    rows = execute_with_values("notifications", _POLICIES_SQL, {(key.user_id,) for key in keys})
    restricted_ids = {user_id for user_id, policy in rows if policy in ("followed", "follower")}
    pairs = {key.user_pair for key in keys if key.user_id in restricted_ids}
    return Devices(
        {user_id for user_id, _ in rows},
        accounts.find_relations(pairs, facts=("following", "followed_by")),
    )


def queue_pushes(new_ids: Mapping[Key, int], chat_ids: Mapping[Key, int], devices: Devices) -> None:
    """Queues pushes in the transaction that has locked the inboxes and inserted the rows."""
    user_ids = devices.user_ids & {key.user_id for key in new_ids}
    if not user_ids:
        return
    subscriptions_by_user = defaultdict(list)
    fields = ("user_id", "endpoint", "kinds", "policy", "pushed_groups")
    for subscription in Subscription.objects.filter(user_id__in=user_ids).only(*fields):
        subscriptions_by_user[subscription.user_id].append(subscription)

    now = timezone.now()
    due_at = connections[alias("notifications")].ops.adapt_datetimefield_value(now)
    pushes, changed_rows = [], {}
    for key, id in new_ids.items():
        kind = "message" if chat_ids.get(key) else key.kind
        group = f"{kind} {key.actor_id if kind == 'post' else key.subject_id}"
        for subscription in subscriptions_by_user[key.user_id]:
            if not _wants(subscription, kind, key, devices.relations.get(key.user_pair)):
                continue
            if kind in _THROTTLED_KINDS:
                if not _record_group_push(subscription, group, now.timestamp()):
                    continue
                changed_rows[subscription.id] = subscription
            pushes.append((key.user_id, subscription.id, id, subscription.host, due_at))
    Subscription.objects.bulk_update(changed_rows.values(), ["pushed_groups"], batch_size=100)
    for batch in batched(pushes, _INSERT_BATCH_SIZE):
        execute_with_values("notifications", _INSERT_SQL, batch)


def _wants(subscription: Subscription, kind: str, key: Key, relation: Relation | None) -> bool:
    if kind not in subscription.kinds.split() or subscription.policy == "none":
        return False
    if subscription.policy == "all" or key.actor_id == key.user_id:
        return True
    if relation is None:
        return False
    return relation.following if subscription.policy == "followed" else relation.followed_by


def _record_group_push(subscription: Subscription, group: str, now: float) -> bool:
    """Records a push for the group. Returns False instead if the limits per minute forbid it."""
    recent_pushes = {
        name: at for name, at in subscription.pushed_groups.items() if at > now - _GROUP_SECONDS
    }
    if group in recent_pushes or len(recent_pushes) >= _MAX_GROUPS:
        return False
    subscription.pushed_groups = recent_pushes | {group: now}
    return True


def lease_pushes(limit: int, *, running: Collection[Push] = ()) -> list[Push]:
    return lease(
        Push.objects.all(),
        service="notifications",
        limit=limit,
        duration=LEASE_DURATION,
        running=running,
        max_per_value=MAX_RUNNING,
    )


def delete_pushes(pushes: Collection[Push]) -> None:
    execute_with_values("notifications", _DELETE_SQL, [(push.id,) for push in pushes])


def retry_push(push: Push, *, not_before: timedelta = timedelta()) -> bool:
    """Schedules another attempt. Returns False if the push has had all of its attempts."""
    if push.num_failures >= len(RETRY_DELAYS):
        return False
    wait = min(max(RETRY_DELAYS[push.num_failures], not_before), RETRY_DELAYS[-1])
    Push.objects.filter(id=push.id).update(
        due_at=timezone.now() + wait, num_failures=push.num_failures + 1
    )
    return True
