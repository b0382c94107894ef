"""Steps of a log-in that wait for the browser. Each can be finished once."""

import secrets
from datetime import timedelta
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import PendingLogin, Step, User
from accounts.selectors.auth.apps import digest_of
from common.database.transactions import prune
from common.errors import Unauthenticated

STEP_LIFETIME = timedelta(minutes=10)


class NextStep(NamedTuple):
    step: Step
    secret: str


def begin_step(
    step: Step,
    user: User | None = None,
    *,
    details: dict[str, Any] | None = None,
    lifetime: timedelta = STEP_LIFETIME,
) -> str:
    """Returns the secret that finishes the step."""
    secret = secrets.token_urlsafe(32)
    PendingLogin.objects.create(
        digest=digest_of(secret),
        step=step,
        details=details,
        expires_at=timezone.now() + lifetime,
        **_owner_columns(user),
    )
    return secret


def find_step_owner(step: Step, secret: str) -> User | None:
    """Returns the step's user, unless the step has expired or the user's sessions have ended."""
    row = _select(step, secret).first()
    return User.objects.filter(id=row.user_id, session_epoch=row.epoch).first() if row else None


def find_step_details(step: Step, secret: str) -> dict[str, Any] | None:
    return _select(step, secret).values_list("details", flat=True).first()


def finish_step(step: Step, secret: str, user: User | None = None) -> bool:
    """Returns whether this call finished the step. `user` must be the one who began it."""
    return bool(_select(step, secret).filter(**_owner_columns(user)).delete()[0])


def expired_step_error() -> Unauthenticated:
    return Unauthenticated.of_field("secret", _("has expired or was used; log in again"))


def prune_pending_logins() -> int:
    """Deletes a batch of expired steps. Returns their number."""
    return prune(PendingLogin.objects.filter(expires_at__lt=timezone.now()), by="expires_at")


def _select(step: Step, secret: str) -> QuerySet[PendingLogin]:
    rows = PendingLogin.objects.filter(expires_at__gt=timezone.now())
    return rows.filter(step=step, digest=digest_of(secret))


def _owner_columns(user: User | None) -> dict[str, int | None]:
    return {"user_id": user.id if user else None, "epoch": user.session_epoch if user else None}
