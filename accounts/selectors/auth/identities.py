"""Reads which accounts are linked to the provider of single sign-on."""

from collections.abc import Collection
from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.db.models import Exists, OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from accounts import permissions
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


def may_use_password(user: User) -> bool:
    """Returns False for an account that logs in only by single sign-on."""
    return permissions.bypass_provider.allows(**get_bypass_facts(user))


def select_identity(claims: Claims) -> QuerySet[Identity]:
    return Identity.objects.filter(issuer=claims.issuer, subject=claims.subject)


def select_application(claims: Claims) -> QuerySet[Application]:
    return Application.objects.filter(issuer=claims.issuer, subject=claims.subject)


def select_due_identities(moment: Any) -> QuerySet[Identity]:
    """Selects the identities that must expire by this time or expression, the oldest first."""
    identities = Identity.objects.filter(~_is_superuser(), is_expired=False)
    return identities.filter(logged_in_at__lt=moment - _lifetime()).order_by("logged_in_at")


def find_expired_ids(user_ids: Collection[int]) -> set[int]:
    """Returns the users who cannot get in until the provider vouches for them again."""
    identities = Identity.objects.filter(~_is_superuser(), user_id__in=user_ids, is_expired=True)
    return set(identities.values_list("user_id", flat=True))


def find_expiry(user: User) -> datetime | None:
    """Returns when the user's identity expires, or None if it never does."""
    identity = None if user.is_superuser else Identity.objects.filter(user_id=user.id).first()
    return identity.logged_in_at + _lifetime() if identity else None


def find_near_expiry(user_id: int) -> datetime | None:
    """Returns when the user's sessions end, if it is time to renew the provider's log-in."""
    notice = min(_RENEWAL_NOTICE, _lifetime() / 2)
    identity = select_due_identities(timezone.now() + notice).filter(user_id=user_id).first()
    return identity.logged_in_at + _lifetime() if identity else None


def _is_superuser() -> Coalesce:
    # With NOT EXISTS, PostgreSQL would read all users to find the superusers.
    flags = User.objects.filter(id=OuterRef("user_id")).values("is_superuser")
    return Coalesce(Subquery(flags), False)


def _lifetime() -> timedelta:
    return timedelta(days=settings.OIDC_SESSION_DAYS)
