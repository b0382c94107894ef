"""Deletes old notifications."""

from datetime import timedelta

from django.utils import timezone

from common.database.transactions import atomic, prune
from common.ids import first_id_at
from notifications.announcing import announce_unread
from notifications.models import Notification, ReadChat
from notifications.selectors import read_rows
from notifications.services.writing import Changes

RETENTION = timedelta(days=180)
# One transaction deletes this many notifications, and may lock as many inboxes.
BATCH_SIZE = 500


def prune_notifications() -> int:
    """Deletes a batch of notifications older than `RETENTION`. Returns their number."""
    expired_rows = Notification.objects.filter(
        id__lt=first_id_at(timezone.now() - RETENTION)
    ).order_by("id")
    recipients = dict(expired_rows.values_list("id", "user_id")[:BATCH_SIZE])
    with atomic("notifications"):
        changes = Changes(set(recipients.values()))
        changes.delete(read_rows(Notification.objects.filter(id__in=recipients)))
        changes.save()
    announce_unread(set(recipients.values()))
    return len(recipients)


def prune_read_chats() -> int:
    """Deletes a batch of chat read positions older than `RETENTION`. Returns their number."""
    return prune(
        ReadChat.objects.filter(up_to__lt=first_id_at(timezone.now() - RETENTION)), by="up_to"
    )
