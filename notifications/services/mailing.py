"""Finds the mentions and direct messages that stay unread, and has accounts send one mail."""

from collections.abc import Sequence
from datetime import timedelta

import orjson
from django.db.models import Q
from django.utils import timezone

from common.database.leasing import lease_one
from common.database.transactions import atomic
from common.errors import TooMany
from common.fediverse.handles import is_handle
from common.ids import created_at
from common.limits.periods import UNREAD_DELAY
from grpc_services.clients import accounts, mails
from grpc_services.clients.tweets import ThreadMute, find_thread_mutes
from messaging import periodic
from notifications.models import ADDRESSED_KINDS, NO_CHAT, Inbox, MailSetting, Notification, State
from notifications.pages import serialize_for_recipients

MIN_PAUSE = timedelta(hours=1)
# the pause if the user has read nothing since the last mail
LONG_PAUSE = timedelta(days=1)
LEASE_DURATION = timedelta(minutes=2)
MAX_USERS = 50  # in one call of the job
BATCH_SIZE = 200  # notifications of one user


@periodic.when(lambda now: MailSetting.objects.filter(due_at__lte=now).order_by("due_at"))
def mail_unread() -> None:
    for _ in range(MAX_USERS):
        setting = lease_one(
            MailSetting.objects.all(), service="notifications", duration=LEASE_DURATION
        )
        if setting is None:
            return
        _check_user(setting)


def _check_user(setting: MailSetting) -> None:
    user_id, now = setting.user_id, timezone.now()
    row = MailSetting.objects.filter(user_id=user_id)
    inbox = Inbox.objects.filter(user_id=user_id).first() or Inbox(user_id=user_id)
    batches = [
        _list_unread(setting, inbox, name) for name, is_on in setting.choices.items() if is_on
    ]
    choices_by_id = _find_mailable(setting, [id for batch in batches for id in batch])
    if not choices_by_id:
        if last_ids := [batch[-1] for batch in batches if len(batch) == BATCH_SIZE]:
            row.update(done_up_to=min(last_ids), due_at=now)
        else:
            _finish(inbox)
        return

    send_at = created_at(min(choices_by_id)) + UNREAD_DELAY
    if setting.mailed_at:
        pause = MIN_PAUSE if _has_read_since_mail(setting, inbox) else LONG_PAUSE
        send_at = max(send_at, setting.mailed_at + pause)
    if send_at > now:
        row.update(due_at=min(send_at, now + MIN_PAUSE))  # reading may shorten a long pause
        return

    newest_id, choices = max(choices_by_id), set(choices_by_id.values())
    try:
        mails.mail_unread(
            user_id=user_id,
            notification_id=newest_id,
            has_mentions="mentions" in choices,
            has_messages="messages" in choices,
        )
    except TooMany:  # the last mail was not recorded here; the lease ends, and the job tries again
        return
    _finish(
        inbox, mailed_at=timezone.now(), mailed_id=min(choices_by_id), read_up_to=inbox.read_up_to
    )


def _list_unread(setting: MailSetting, inbox: Inbox, choice: str) -> list[int]:
    rows = Notification.objects.filter(
        user_id=setting.user_id,
        state=State.SHOWN,
        kind__in=ADDRESSED_KINDS,
        marked_read=False,
        id__gt=max(setting.done_up_to, inbox.read_up_to),
        id__lte=inbox.newest_id,
    )
    is_message = Q(chat_id__gt=NO_CHAT)
    rows = rows.filter(is_message if choice == "messages" else ~is_message)
    return list(rows.order_by("id").values_list("id", flat=True)[:BATCH_SIZE])


def _find_mailable(setting: MailSetting, ids: Sequence[int]) -> dict[int, str]:
    """Reads the notifications as their recipient. Maps those worth a mail to their choice."""
    user_id = setting.user_id
    items = {id: orjson.loads(json) for id, json in serialize_for_recipients(ids).items()}
    threads = {id: ThreadMute(int(item["tweet"]["id"]), user_id) for id, item in items.items()}
    muted_threads = find_thread_mutes(set(threads.values()))
    sender_ids = {int(item["tweet"]["user_id"]) for item in items.values()}
    limited_ids = accounts.find_hidden(sender_ids, with_limited=True).user_ids

    choices_by_id = {}
    for id, item in items.items():
        sender = item["actors"][0]
        needs_follow = int(sender["id"]) in limited_ids or is_handle(sender["username"])
        if threads[id] in muted_threads or (needs_follow and not sender["following"]):
            continue
        choice = "messages" if item["tweet"].get("conversation_id") else "mentions"
        if setting.choices[choice]:
            choices_by_id[id] = choice
    return choices_by_id


def _has_read_since_mail(setting: MailSetting, inbox: Inbox) -> bool:
    if inbox.read_up_to > setting.read_up_to:
        return True
    # Reading a chat marks its notifications one by one.
    return Notification.objects.filter(
        user_id=setting.user_id,
        state=State.SHOWN,
        kind__in=ADDRESSED_KINDS,
        id__gte=setting.mailed_id,
        marked_read=True,
    ).exists()


def _finish(inbox: Inbox, **columns: object) -> None:
    """Ends the lease. The row stays due if notifications have come since `inbox` was read."""
    with atomic("notifications"):
        current = Inbox.objects.lock([inbox.user_id]).get(inbox.user_id, inbox)
        due_at = timezone.now() + UNREAD_DELAY if current.newest_id > inbox.newest_id else None
        MailSetting.objects.filter(user_id=inbox.user_id).update(
            done_up_to=inbox.newest_id, due_at=due_at, **columns
        )
