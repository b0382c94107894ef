"""Records what staff do that could let somebody into an account. Only deleting it erases that."""

from django.utils import timezone

from accounts.models import Intervention, User
from accounts.services.moderation_log import publish_log_entry
from common.times import format_time


def record_intervention(user: User, kind: Intervention, *, maker: str) -> None:
    """Call it while the user's row is locked, after any change of the session epoch."""
    record = {"kind": str(kind), "maker": maker, "made_at": format_time(timezone.now())}
    user.interventions = [*(user.interventions or ()), record | {"epoch": user.session_epoch}]
    user.save(update_fields=["interventions"])
    log_access_change(kind.label.lower(), user, maker=maker)


def log_access_change(detail: str, user: User, *, maker: str) -> None:
    publish_log_entry("change_access", detail, user_id=user.id, moderator=maker)
