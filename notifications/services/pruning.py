"""Deletes old notifications."""

from django.utils import timezone

from common.database.transactions import atomic, prune
from common.ids import first_id_at
from common.limits.periods import NOTIFICATION_RETENTION
from notifications.announcing import announce_unread
from notifications.models import Inbox, Notification, ReadChat
from notifications.selectors import read_rows
from notifications.services.writing import Changes

# One transaction deletes this many notifications, and may lock as many inboxes.
BATCH_SIZE = 500


def prune_notifications() -> int:
    """Deletes a batch of expired notifications. Returns their number."""
    expired_rows = Notification.objects.filter(
        id__lt=first_id_at(timezone.now() - NOTIFICATION_RETENTION)
    ).order_by("id")
    recipients = dict(expired_rows.values_list("id", "user_id")[:BATCH_SIZE])
    with atomic("notifications"):
        changes = Changes(Inbox.objects.lock(set(recipients.values())))
        changes.delete(read_rows(Notification.objects.filter(id__in=recipients)))
        changes.save()
    announce_unread(set(recipients.values()))
    return len(recipients)


def prune_read_chats() -> int:
    """Deletes a batch of expired read positions of chats. Returns their number."""
    return prune(
        ReadChat.objects.filter(up_to__lt=first_id_at(timezone.now() - NOTIFICATION_RETENTION)),
        by="up_to",
    )
