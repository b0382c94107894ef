"""Turns the weekly digest on and off, and queues it for the members who are due."""

from django.db.models import Exists, F, OuterRef
from django.utils import timezone

from accounts.mail.digest import KIND
from accounts.models import Digest, QueuedMail, SiteProfile
from accounts.selectors.broadcasts import select_digest_readers
from accounts.services.moderation_log import publish_log_entry
from common.database.transactions import atomic, lock
from messaging import periodic

_BATCH_SIZE = 500


def switch_digest(*, is_on: bool, moderator: str) -> None:
    with atomic("accounts"):
        SiteProfile.objects.get_or_create(id=SiteProfile.ID)
        profile = SiteProfile.objects.filter(digest_since__isnull=is_on)
        if profile.update(digest_since=timezone.now() if is_on else None):
            kind = "start_digest" if is_on else "stop_digest"
            publish_log_entry(kind, user_id=None, moderator=moderator)


@periodic.every(3600)
def queue_digests() -> bool:
    """Queues one batch. Each member has a weekday, so no day's quota carries the whole site."""
    today = timezone.now().date()
    has_had_it = Exists(Digest.objects.filter(user_id=OuterRef("id"), queued_on__gte=today))
    members = select_digest_readers().alias(weekday=F("id") % 7)
    due_members = members.filter(~has_had_it, weekday=today.weekday()).only("email", "username")
    with atomic("accounts"):
        lock("accounts", "digests")
        users = list(due_members.order_by("id")[:_BATCH_SIZE])
        QueuedMail.objects.bulk_create(
            QueuedMail(kind=KIND, email=user.email, username=user.username, user_id=user.id)
            for user in users
        )
        Digest.objects.bulk_create(
            (Digest(user_id=user.id, queued_on=today) for user in users),
            update_conflicts=True,
            unique_fields=["user_id"],
            update_fields=["queued_on"],
        )
    return len(users) == _BATCH_SIZE
