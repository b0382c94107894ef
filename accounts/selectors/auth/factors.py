"""Reads which second factors an account has."""

from datetime import datetime
from typing import Any, NamedTuple

from django.conf import settings
from django.db.models import QuerySet
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts.models import Passkey, RecoveryCode, User
from common.ids import first_id_at


class Factors(NamedTuple):
    has_authenticator: bool
    passkeys: list[Passkey]  # the oldest first
    num_recovery_codes: int


def get_factors(user: User) -> Factors:
    return Factors(
        has_authenticator(user),
        list(Passkey.objects.filter(user_id=user.id).order_by("id")),
        RecoveryCode.objects.filter(user_id=user.id).count(),
    )


def get_factor_ids(user: User) -> set[str]:
    """Identifies the user's app and passkeys. A replacement gets another id."""
    devices = TOTPDevice.objects.filter(user=user, confirmed=True).values_list("id", flat=True)
    passkeys = Passkey.objects.filter(user_id=user.id).values_list("id", flat=True)
    return {f"app {id}" for id in devices} | {f"passkey {id}" for id in passkeys}


def select_factors_before(user: User, moment: datetime) -> tuple[QuerySet[Any], QuerySet[Any]]:
    """Selects the app and the passkeys that were added before. A very old app has no time."""
    return (
        TOTPDevice.objects.filter(user=user, confirmed=True).exclude(created_at__gte=moment),
        Passkey.objects.filter(user_id=user.id, id__lt=first_id_at(moment)),
    )


def get_recovery_code_ids(user: User) -> set[str]:
    """Identifies the user's unused recovery codes by the beginnings of their digests."""
    digests = RecoveryCode.objects.filter(user_id=user.id).values_list("digest", flat=True)
    return {digest[:8] for digest in digests}


def has_authenticator(user: User) -> bool:
    return bool(TOTPDevice.objects.filter(user=user, confirmed=True).exists())


def has_factor(user: User) -> bool:
    """Returns whether the account has any factor, even one that guards only the admin."""
    return user.two_factor or has_authenticator(user)


def admin_needs_factor(user: User) -> bool:
    """Returns whether the user is staff, and the site keeps staff without a factor out."""
    return settings.ADMIN_TWO_FACTOR and user.has_privileges
