"""Stores who wants mail about unread notifications, and when to look for those."""

from collections.abc import Iterable

from django.conf import settings
from django.utils import timezone
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.limits.periods import UNREAD_DELAY
from grpc_services.clients import enforcement
from notifications.expected import Key
from notifications.models import ADDRESSED_KINDS, Inbox, MailSetting


def find_refusal(user_id: int) -> str | None:
    """Returns why the user cannot get such mail."""
    if not settings.DEFAULT_FROM_EMAIL:
        return _("this site sends no e-mail")
    standing = enforcement.get_standings([user_id]).get(user_id)
    return (
        None if standing and not standing.is_unconfirmed else _("confirm your e-mail address first")
    )


def set_choices(*, user_id: int, mentions: bool, messages: bool) -> None:
    """Saves the choices. Notifications from before mail was turned on cause none."""
    if not (mentions or messages):
        MailSetting.objects.filter(user_id=user_id).delete()
        return
    if refusal := find_refusal(user_id):
        raise Invalid.of_field("mentions" if mentions else "messages", refusal)

    inbox, _is_new = Inbox.objects.get_or_create(user_id=user_id)
    choices = {"mentions": mentions, "messages": messages}
    MailSetting.objects.update_or_create(
        user_id=user_id,
        defaults=choices,
        create_defaults={**choices, "done_up_to": inbox.newest_id},
    )


def schedule_mails(new_keys: Iterable[Key]) -> None:
    """Runs in the transaction that has locked the inboxes and inserted these notifications."""
    if user_ids := {key.user_id for key in new_keys if key.kind in ADDRESSED_KINDS}:
        idle_rows = MailSetting.objects.filter(user_id__in=user_ids, due_at=None)
        idle_rows.update(due_at=timezone.now() + UNREAD_DELAY)
