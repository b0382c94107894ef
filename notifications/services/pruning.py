"""Deletes old notifications."""

from datetime import timedelta

from django.utils import timezone

from common.db import atomic, prune
from common.ids import first_id_at
from notifications.announcing import announce_unread
from notifications.models import Notification, ReadChat
from notifications.selectors import read_rows
from notifications.services.writing import Changes

KEPT = timedelta(days=180)
# Notifications that one transaction deletes, each maybe of another recipient.
BATCH = 500


def prune_notifications() -> int:
    """Deletes a batch of notifications older than `KEPT`. Returns their number."""
    old = Notification.objects.filter(id__lt=first_id_at(timezone.now() - KEPT)).order_by("id")
    found = dict(old.values_list("id", "user_id")[:BATCH])
    with atomic("notifications"):
        changes = Changes(set(found.values()))
        changes.delete(read_rows(Notification.objects.filter(id__in=found)))
        changes.save()
    announce_unread(set(found.values()))
    return len(found)


def prune_read_chats() -> int:
    """Deletes a batch of marks whose messages are older than `KEPT`. Returns their number."""
    return prune(ReadChat.objects.filter(up_to__lt=first_id_at(timezone.now() - KEPT)), by="up_to")
