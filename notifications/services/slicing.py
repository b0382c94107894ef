"""Changes that concern many notifications.

Each queue message handles a slice of 1,000 notifications, and publishes a message for the next
slice. So other events do not wait for a large account, and a crash repeats little work.
"""

from collections.abc import Collection, Sequence

from django.utils import timezone

from common.database.transactions import atomic
from common.ids import MAX_ID, first_id_at
from grpc_services.clients import participants, tweets
from grpc_services.clients.notifications import Kind
from messaging.events import EditSliced, FilteringSliced, NotificationsSliced, PollSliced
from messaging.outbox import publish_alone
from notifications import selectors
from notifications.expected import BATCH_SIZE, TWEET_KINDS, Key
from notifications.models import (
    AcceptedSender,
    Group,
    Inbox,
    MailSetting,
    Notification,
    Policy,
    ReadChat,
    Request,
    Subscription,
)
from notifications.selectors import read_rows
from notifications.services.writing import Changes, delete_older, refresh

# The number of notifications that one queue message changes.
SLICE_SIZE = BATCH_SIZE


def refresh_about(tweet_ids: Collection[int]) -> None:
    """Deletes the notifications about deleted tweets."""
    keys = selectors.find_about(tweet_ids, limit=SLICE_SIZE)
    refresh(keys)
    if len(keys) < SLICE_SIZE:
        return
    groups = Group.objects.filter(subject_id__in=tweet_ids, kind__in=TWEET_KINDS)
    remaining_ids = groups.values_list("subject_id", flat=True).distinct()
    publish_alone(
        *(NotificationsSliced(tweet_id=id, at=timezone.now()) for id in remaining_ids),
        service="notifications",
    )


def refresh_caused_by_actor(
    actor_id: int, *, user_id: int | None = None, after: Sequence[int] = ()
) -> None:
    """Refreshes the notifications that the actor caused, for all recipients or for `user_id`."""
    batch = selectors.find_caused(actor_id, user_id=user_id, after=after, limit=SLICE_SIZE)
    refresh(key for _, key in batch)
    if len(batch) == SLICE_SIZE:
        last_id, last = batch[-1]
        next_slice = NotificationsSliced(
            actor_id=actor_id, user_id=user_id, after=(last.user_id, last_id), at=timezone.now()
        )
        publish_alone(next_slice, service="notifications")


def refresh_among(*, user_ids: Collection[int], actor_ids: Collection[int]) -> None:
    """Refreshes the notifications that any of the actors caused for any of the users."""
    keys = selectors.find_among(user_ids, actor_ids, limit=SLICE_SIZE)
    if len(keys) < SLICE_SIZE:
        refresh(keys)
        return
    rows = Notification.objects.filter(user_id__in=user_ids, actor_id__in=actor_ids)
    slices = [
        NotificationsSliced(user_id=user_id, actor_id=actor_id, at=timezone.now())
        for user_id, actor_id in rows.values_list("user_id", "actor_id").distinct()
    ]
    publish_alone(*slices, service="notifications")


def refresh_filtered(user_id: int, *, before_id: int = MAX_ID) -> None:
    """Hides or shows the user's notifications according to the current muted words."""
    batch = selectors.find_posts_to(user_id, before_id=before_id, limit=BATCH_SIZE)
    refresh(key for _, key in batch)
    if len(batch) == BATCH_SIZE:
        last_id, _ = batch[-1]
        publish_alone(
            FilteringSliced(user_id=user_id, before_id=last_id, at=timezone.now()),
            service="notifications",
        )


def delete_received(user_id: int) -> None:
    """Deletes the notifications and the other rows of a deleted recipient."""
    groups = Group.objects.filter(user_id=user_id).order_by("kind", "-newest_id")
    with atomic("notifications"):
        changes = Changes(Inbox.objects.lock([user_id]))
        Subscription.objects.filter(user_id=user_id).delete()
        group_ids = list(groups.values_list("id", flat=True)[:SLICE_SIZE])
        rows = Notification.objects.filter(group_id__in=group_ids).order_by("group_id", "actor_id")
        batch = read_rows(rows, limit=SLICE_SIZE)
        changes.delete(batch)
        changes.save()
        if len(batch) < SLICE_SIZE:
            Group.objects.filter(id__in=group_ids).delete()  # groups that were already empty
            if len(group_ids) < SLICE_SIZE:
                AcceptedSender.objects.filter(actor_id=user_id).delete()
                for model in (AcceptedSender, Request, Policy, ReadChat, MailSetting, Inbox):
                    model.objects.filter(user_id=user_id).delete()
                return
    publish_alone(NotificationsSliced(user_id=user_id, at=timezone.now()), service="notifications")


def notify_of_edit(tweet_id: int, *, before_id: int, mentioned_ids: Collection[int]) -> None:
    """Notifies the users who reposted, quoted or replied to the tweet before `before_id`.

    Newly mentioned users get a mention instead.
    """
    for tweet in tweets.get_tweets([tweet_id]):
        page = participants.get_involved_ids(tweet_id, before_id=before_id)
        refresh(
            Key(user_id, "edited", tweet_id, tweet.user_id)
            for user_id in page.items
            if user_id not in mentioned_ids
        )
        if page.next is not None:
            next_slice = EditSliced(
                tweet_id=tweet_id,
                before_id=page.next,
                mentioned_ids=tuple(mentioned_ids),
                at=timezone.now(),
            )
            publish_alone(next_slice, service="notifications")


def notify_of_poll(
    tweet_id: int,
    *,
    author_id: int,
    after_id: int = 0,
    is_edit: bool = False,
    keeps_votes: bool = False,
) -> None:
    """Notifies the voters above `after_id` that a poll has ended or was edited.

    If it has ended, the first slice also notifies its author. The notification of an edit replaces
    that of an earlier one, which the voter may have read.
    """
    kind: Kind = "edited" if is_edit else "poll"
    were_reset = is_edit and not keeps_votes
    page = participants.get_voter_ids(tweet_id, after_id=after_id, were_reset=were_reset)
    user_ids = page.items if after_id or is_edit else [author_id, *page.items]
    keys = [Key(user_id, kind, tweet_id, author_id) for user_id in user_ids]
    for tweet in tweets.get_tweets([tweet_id]) if is_edit else ():
        delete_older(keys, before_id=first_id_at(tweet.edited_at or tweet.created_at))
    refresh(keys)
    if page.next is not None:
        now = timezone.now()
        publish_alone(
            PollSliced(
                tweet_id=tweet_id,
                author_id=author_id,
                after_id=page.next,
                kind=kind,
                keeps_votes=keeps_votes,
                at=now,
            ),
            service="notifications",
        )
