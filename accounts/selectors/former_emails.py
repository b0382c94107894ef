"""Reads the addresses that accounts had until recently."""

from django.db.models import QuerySet
from django.db.models.functions import Lower
from django.utils import timezone

from accounts.models import FormerEmail
from common.limits.periods import FORMER_EMAIL_RETENTION


def select_former_emails(email: str | None = None) -> QuerySet[FormerEmail]:
    """Selects the replaced addresses, the oldest first."""
    return _select_unexpired(email).filter(is_for_factor=False)


def select_reclaimable(email: str | None = None) -> QuerySet[FormerEmail]:
    """Selects the rows whose links work, the oldest first."""
    return _select_unexpired(email).filter(has_link=True)


def _select_unexpired(email: str | None) -> QuerySet[FormerEmail]:
    rows = FormerEmail.objects.filter(replaced_at__gt=timezone.now() - FORMER_EMAIL_RETENTION)
    if email is not None:
        rows = rows.alias(lower_email=Lower("email")).filter(lower_email=email.lower())
    return rows.order_by("replaced_at", "id")


def find_reclaimable(
    *, user_id: int, email: str, is_for_factor: bool = False
) -> FormerEmail | None:
    """Returns the oldest row by which this mailbox can take the account back."""
    return select_reclaimable(email).filter(user_id=user_id, is_for_factor=is_for_factor).first()
