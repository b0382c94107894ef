"""Marks notifications as read, and deletes them, for their recipient."""

from collections.abc import Collection

from django.db.models import F, Q, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from common.database.queries import find_row
from common.database.transactions import atomic
from common.errors import NotFound
from common.ids import MAX_ID
from messaging.events import NotificationsSliced
from messaging.outbox import publish
from notifications import lists
from notifications.announcing import announce_unread
from notifications.models import KINDS, NO_CHAT, Inbox, Notification, State
from notifications.selectors import count_unread, read_rows
from notifications.services.requests import dismiss_all_requests
from notifications.services.writing import Changes

# The number of notifications that one transaction drops.
BATCH_SIZE = 1000
# The number of notifications by which an unread message can hold the read position back.
MAX_LAG = 100


def mark_read(*, user_id: int, up_to: int) -> int:
    """Marks the notifications up to this id as read. Returns the unread count.

    A lower id than before changes nothing. Ids that do not exist yet stay unread.
    """
    if (inbox := find_row(Inbox, user_id=user_id)) and up_to <= inbox.read_up_to:
        return inbox.num_unread  # most page views end here, without a lock
    with atomic("notifications"):
        inbox = Inbox.objects.lock([user_id]).get(user_id)
        if inbox is None:
            return 0
        up_to = min(up_to, inbox.newest_id)
        if up_to > inbox.read_up_to:
            unread_rows = _select_shown(user_id).filter(
                kind__in=KINDS, id__gt=up_to, marked_read=False
            )
            inbox.read_up_to, inbox.num_unread = up_to, unread_rows.count()
            inbox.save(update_fields=["read_up_to", "num_unread"])
    announce_unread([user_id])
    return inbox.num_unread


def mark_read_outside_chats(*, user_id: int, up_to: int) -> int:
    """Works like `mark_read`, but leaves the notifications of direct messages unread.

    The read position stops before the oldest unread message, and the notifications after it are
    marked one by one. To bound that work, only the newest `MAX_LAG` rows can stop it.
    """
    inbox = find_row(Inbox, user_id=user_id) or Inbox(user_id=user_id)
    up_to = min(up_to, inbox.newest_id)
    if up_to <= inbox.read_up_to:
        return inbox.num_unread
    seen_rows = _select_shown(user_id).filter(id__gt=inbox.read_up_to, id__lte=up_to)
    if not seen_rows.filter(chat_id__gt=NO_CHAT, marked_read=False).exists():
        return mark_read(user_id=user_id, up_to=up_to)
    unread = count_unread([user_id]).get(user_id)
    if unread and unread.total == unread.messages:  # a repeated page view ends here
        return unread.total

    ids = lists.list_newest_ids(user_id, after=inbox.read_up_to, up_to=up_to, limit=MAX_LAG)
    unread_rows = read_rows(Notification.objects.filter(id__in=ids, marked_read=False))
    position = min((row.id - 1 for row in unread_rows if row.chat_id), default=up_to)
    num_unread = mark_read(user_id=user_id, up_to=position)
    later_ids = [row.id for row in unread_rows if row.id > position and not row.chat_id]
    return mark_each_read(user_id=user_id, ids=later_ids) if later_ids else num_unread


def mark_each_read(*, user_id: int, ids: Collection[int]) -> int:
    """Marks these notifications as read, if they are the user's. Returns the number left unread."""
    with atomic("notifications"):
        inbox = Inbox.objects.lock([user_id]).get(user_id)
        if inbox is None:
            return 0
        unread = _select_shown(user_id).filter(
            id__in=ids, id__gt=inbox.read_up_to, marked_read=False
        )
        inbox.num_unread -= unread.update(marked_read=True)
        inbox.save(update_fields=["num_unread"])
    announce_unread([user_id])
    return inbox.num_unread


def clear(*, user_id: int) -> None:
    """Removes all current notifications from the user's lists, including held notifications.

    Their rows are pruned as usual.
    """
    dismiss_all_requests(user_id=user_id, up_to=MAX_ID)
    newest = F("newest_id")
    Inbox.objects.filter(user_id=user_id).update(
        cleared_up_to=newest, read_up_to=newest, num_unread=0
    )
    announce_unread([user_id])


def drop(*, user_id: int, notification_id: int, grouped: bool = False) -> None:
    """Drops a notification, and with `grouped` also the older notifications of its group."""
    target = Notification.objects.filter(user_id=user_id, id=notification_id)
    rows = target.filter(Q(state=State.SHOWN) | Q(held_state=State.SHOWN))
    if grouped:
        group = target.filter(state=State.SHOWN).values("group")
        rows = _select_shown(user_id).filter(group__in=group, id__lte=notification_id)
    if not _drop_newest(user_id, rows):
        raise NotFound(_("there is no such notification"))


def drop_older(*, user_id: int, group_id: int, before_id: int) -> None:
    """Drops the notifications of a group that are older than `before_id`."""
    _drop_newest(user_id, _select_shown(user_id).filter(group=group_id, id__lt=before_id))


def _drop_newest(user_id: int, notifications: QuerySet[Notification]) -> int:
    """Drops a batch of one group's notifications, and publishes an event for the rest.

    Returns the number of dropped rows.
    """
    with atomic("notifications"):
        changes = Changes(Inbox.objects.lock([user_id]))
        rows = read_rows(notifications.order_by("-id"), limit=BATCH_SIZE)
        changes.update(rows, State.DROPPED)
        changes.save()
        if len(rows) == BATCH_SIZE:
            last = rows[-1]
            next_slice = NotificationsSliced(
                group_id=last.group_id, after=(user_id, last.id), at=timezone.now()
            )
            publish(next_slice, service="notifications")
    announce_unread([user_id])
    return len(rows)


def _select_shown(user_id: int) -> QuerySet[Notification]:
    return Notification.objects.filter(user_id=user_id, state=State.SHOWN)
