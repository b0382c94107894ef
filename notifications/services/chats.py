"""Marks the notifications of direct messages as read when their chat is read."""

from django.db.models.functions import Greatest

from common.database.transactions import atomic
from messaging import periodic
from notifications import selectors
from notifications.announcing import announce_unread
from notifications.expected import BATCH_SIZE, find_chat_ids
from notifications.models import Inbox, ReadChat
from notifications.services.writing import Changes, create_inboxes

# The maximum number of batches per call of `file_in_chats`.
_MAX_BATCHES = 10


def mark_chat_read(*, user_id: int, chat_id: int, up_to: int) -> None:
    """Marks the notifications of the chat's messages up to `up_to` as read.

    The position is stored, so it also applies to notifications that are written later.
    """
    create_inboxes([user_id])
    with atomic("notifications"):
        if not Inbox.objects.lock([user_id]):  # the account is deleted
            return
        position = ReadChat.objects.filter(user_id=user_id, chat_id=chat_id)
        if not position.update(up_to=Greatest("up_to", up_to)):
            ReadChat.objects.create(user_id=user_id, chat_id=chat_id, up_to=up_to)
    unread_rows = (
        selectors.select_already_read_in_chat()
        .filter(user_id=user_id, chat_id=chat_id)
        .order_by("id")
    )
    while unread_rows.exists():
        with atomic("notifications"):
            changes = Changes(Inbox.objects.lock([user_id]))
            changes.mark_read(unread_rows[:BATCH_SIZE])
            changes.save()
    file_in_chats(user_id)
    announce_unread([user_id])


@periodic.when(lambda now: selectors.unfiled())
def file_in_chats(user_id: int | None = None) -> None:
    """Backfills `chat_id` in notifications from older versions, for one user or for all.

    One call handles a limited number, and the relay calls it again for the rest. Until then, a
    direct message's notification is treated like the notification of an ordinary tweet.
    """
    for _ in range(_MAX_BATCHES):
        keys = selectors.find_unfiled(user_id=user_id, limit=BATCH_SIZE)
        if not keys:
            return
        chat_ids = find_chat_ids(keys)
        messages = [key for key in keys if chat_ids[key]]
        with atomic("notifications"):
            changes = Changes(Inbox.objects.lock({key.user_id for key in keys}))
            rows = selectors.find_rows(keys, selectors.find_groups(keys))
            # Skip the rows that a worker has updated in the meantime, because its data is newer.
            changes.set_chat_ids(
                {key: row for key, row in rows.items() if row.chat_id is None}, chat_ids
            )
            changes.mark_read_in_chats(messages)
            changes.save()
        announce_unread({key.user_id for key in messages})
