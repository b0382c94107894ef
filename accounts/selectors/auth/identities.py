"""Reads which accounts are linked to the provider of single sign-on."""

from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.db.models import Exists, OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from accounts.models import Application, Identity, User
from accounts.oidc.claims import Claims

_RENEWAL_NOTICE = timedelta(days=7)


def is_linked(user: User) -> bool:
    return Identity.objects.filter(user_id=user.id).exists()


def has_identity(**conditions: str) -> Exists:
    """Builds the condition that a user is linked."""
    return Exists(Identity.objects.filter(user_id=OuterRef("id"), **conditions))


def has_user() -> Exists:
    """Builds the condition that an identity's account still exists."""
    return Exists(User.objects.filter(id=OuterRef("user_id")))


def get_bypass_facts(user: User) -> dict[str, bool]:
    """Returns the arguments of `permissions.bypass_provider`."""
    return {
        "password_login": settings.PASSWORD_LOGIN,
        "is_linked": is_linked(user),
        "is_superuser": user.is_superuser,
    }


def select_identity(claims: Claims) -> QuerySet[Identity]:
    return Identity.objects.filter(issuer=claims.issuer, subject=claims.subject)


def select_application(claims: Claims) -> QuerySet[Application]:
    return Application.objects.filter(issuer=claims.issuer, subject=claims.subject)


def select_due_identities(moment: Any) -> QuerySet[Identity]:
    """Selects the identities that must expire by this time or expression, the oldest first."""
    # With NOT EXISTS, PostgreSQL would read all users to find the superusers.
    is_superuser = Subquery(User.objects.filter(id=OuterRef("user_id")).values("is_superuser"))
    identities = Identity.objects.filter(~Coalesce(is_superuser, False), is_expired=False)
    return identities.filter(logged_in_at__lt=moment - _lifetime()).order_by("logged_in_at")


def find_near_expiry(user_id: int) -> datetime | None:
    """Returns when the user's sessions end, if it is time to renew the provider's log-in."""
    notice = min(_RENEWAL_NOTICE, _lifetime() / 2)
    identity = select_due_identities(timezone.now() + notice).filter(user_id=user_id).first()
    return identity.logged_in_at + _lifetime() if identity else None


def _lifetime() -> timedelta:
    return timedelta(days=settings.OIDC_SESSION_DAYS)
