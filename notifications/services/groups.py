"""Notifies the members of a group, and refreshes the notifications when its readers change."""

from collections.abc import Iterable
from dataclasses import replace

from django.utils import timezone

from grpc_services.clients import groups
from messaging.events import GroupBellDeferred, GroupReadersSliced, TweetCreated
from messaging.outbox import publish_alone
from notifications import selectors
from notifications.expected import TWEET_KINDS, Key
from notifications.models import Notification
from notifications.services.slicing import SLICE_SIZE
from notifications.services.writing import refresh


def queue_group_bells(events: Iterable[TweetCreated]) -> None:
    """Gives each first post in a group its own message, which may notify 1,000 members."""
    bells = [
        GroupBellDeferred(
            tweet_id=event.id, author_id=event.user_id, group_id=event.group_id, at=timezone.now()
        )
        for event in events
        if event.group_id and event.parent_id is None
    ]
    publish_alone(*bells, service="notifications")


def ring_group_bell(event: GroupBellDeferred) -> None:
    member_ids = groups.get_member_ids([event.group_id], with_bell=True).get(event.group_id, ())
    refresh(Key(id, "post", event.tweet_id, event.author_id) for id in member_ids)


def refresh_group_readers(event: GroupReadersSliced) -> None:
    """Refreshes a slice of the notifications about a group's posts, and publishes the next."""
    group_id = event.group_id
    tweet_ids = groups.list_post_ids([group_id], before_id=event.before_id, limit=SLICE_SIZE)
    rows = Notification.objects.filter(group__subject_id__in=tweet_ids, group__kind__in=TWEET_KINDS)
    if event.user_ids:
        rows = rows.filter(group__user_id__in=event.user_ids)
    else:
        member_ids = groups.get_member_ids([group_id]).get(group_id, [])
        rows = rows.exclude(user_id__in=member_ids)
    batch = selectors.list_keys(rows, after_id=event.after_id or 0, limit=SLICE_SIZE)
    refresh(key for _, key in batch)

    if len(batch) == SLICE_SIZE:
        next_slice = replace(event, before_id=tweet_ids[0] + 1, after_id=batch[-1][0])
        publish_alone(next_slice, service="notifications")
    elif len(tweet_ids) == SLICE_SIZE:
        next_slice = replace(event, before_id=tweet_ids[-1], after_id=None)
        publish_alone(next_slice, service="notifications")
