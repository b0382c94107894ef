"""Reads the addresses that accounts had until recently."""

from django.db.models import QuerySet
from django.db.models.functions import Lower
from django.utils import timezone

from accounts.models import FormerEmail
from common.limits.periods import FORMER_EMAIL_RETENTION


def select_former_emails(email: str | None = None) -> QuerySet[FormerEmail]:
    """Selects the unexpired rows, the oldest first."""
    rows = FormerEmail.objects.filter(replaced_at__gt=timezone.now() - FORMER_EMAIL_RETENTION)
    if email is not None:
        rows = rows.alias(lower_email=Lower("email")).filter(lower_email=email.lower())
    return rows.order_by("replaced_at", "id")


def find_reclaimable(*, user_id: int, email: str) -> FormerEmail | None:
    """Returns the oldest row by which this mailbox can take the account back."""
    return select_former_emails(email).filter(user_id=user_id, has_link=True).first()
