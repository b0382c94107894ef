"""Adds and removes second factors. Each change needs a confirmed session, and mails the owner."""

from base64 import b32encode
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import Any, NamedTuple
from urllib.parse import quote

from django.utils import timezone
from django.utils.translation import gettext as _
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts import permissions, selectors
from accounts.models import Intervention, Login, Passkey, RecoveryCode, Step, User
from accounts.selectors.auth.factors import select_factors_before
from accounts.services.auth.factor_checks import normalize_code
from accounts.services.auth.pending_logins import begin_step, finish_step
from accounts.services.auth.recovery_codes import replace_codes
from accounts.services.auth.revocations import end_all_sessions
from accounts.services.auth.sessions import (
    CurrentSession,
    Session,
    lock_session_owner,
    start_session,
)
from accounts.services.former_emails import keep_for_first_factor
from accounts.services.interventions import record_intervention
from accounts.services.mailing import warn_owner
from accounts.services.roles import require_other_administrator
from common.database.transactions import atomic, lock, with_new_id
from common.errors import Conflict, Invalid, no_such
from common.limits.counts import MAX_PASSKEYS

_DEVICE_NAME = "authenticator"


class AuthenticatorKey(NamedTuple):
    key: str  # in base 32
    link: str  # the `otpauth:` URI for a QR code


class Activation(NamedTuple):
    """The result of turning two-step log-in on, which ends all earlier sessions."""

    session: Session
    recovery_codes: list[str]


def begin_authenticator(current: CurrentSession) -> AuthenticatorKey:
    """Returns the key for an app, which counts only after `add_authenticator`.

    The same session gets the same key again, because a phone may reload the page while its user
    is in the app. No other session ever gets that key.
    """
    with _adding(current) as user:
        TOTPDevice.objects.filter(user=user, confirmed=False).exclude(name=current.family).delete()
        device, _is_new = TOTPDevice.objects.get_or_create(
            user=user, confirmed=False, name=current.family
        )
    key = b32encode(device.bin_key).decode()
    issuer = quote(selectors.get_cached_site_profile().name.replace(":", ""), safe="")
    link = f"otpauth://totp/{issuer}:{user.username}?secret={key}&issuer={issuer}"
    return AuthenticatorKey(key, link)


def add_authenticator(current: CurrentSession, *, code: str) -> Activation | None:
    """Accepts the app's first code. The app then replaces any earlier one."""
    with _adding(current) as user:
        device = TOTPDevice.objects.filter(user=user, confirmed=False, name=current.family).first()
        if device is None:
            raise Conflict(
                _("this session is not setting up an authenticator app; get a key first")
            )
        # The error also rolls back django-otp's wait. The user knows the key, and need not guess.
        if not device.verify_token(normalize_code(code)):
            raise Invalid.of_field("code", _("is wrong; check the key, and your device's clock"))
        if TOTPDevice.objects.filter(user=user, confirmed=True).delete()[0]:
            _withdraw_confirmations(user, keep=current)
        device.confirmed, device.name = True, _DEVICE_NAME
        device.created_at = timezone.now()  # a thief must not age a key without a warning mail
        device.save()
        return _finish_adding(user, current, mail="authenticator_added")


def begin_passkey(current: CurrentSession) -> dict[str, Any]:
    """Returns the options for `navigator.credentials.create`."""
    from accounts.auth import passkeys

    site_name = selectors.get_cached_site_profile().name
    with _adding(current) as user:
        _check_passkey_limit(user)
        return passkeys.build_creation_options(
            user,
            challenge=begin_step(Step.ADD_PASSKEY, user),
            site_name=site_name,
            existing=Passkey.objects.filter(user_id=user.id),
        )


def add_passkey(current: CurrentSession, *, credential: str, name: str) -> Activation | None:
    from accounts.auth import passkeys

    passkey, challenge = passkeys.verify_creation(credential)

    def write(id: int) -> Activation | None:
        with _adding(current) as user:
            lock("accounts", f"passkey {passkey.credential_id}")
            if Passkey.objects.filter(credential_id=passkey.credential_id).exists():
                raise Conflict.of_field("passkey", _("was already added"))
            _check_passkey_limit(user)
            if not finish_step(Step.ADD_PASSKEY, challenge, user):
                raise Invalid.of_field("passkey", _("took too long; try again"))
            passkey.id, passkey.user_id, passkey.name = id, user.id, name
            passkey.save(force_insert=True)
            return _finish_adding(user, current, mail="passkey_added")

    return with_new_id(write, model=Passkey)


def turn_on_two_factor(current: CurrentSession) -> Activation | None:
    """Lets the app from `enrol_staff` guard every log-in, and not only the admin. Idempotent."""
    with _adding(current) as user:
        if not selectors.has_factor(user):
            raise Conflict(_("this account has no second factor; add one first"))
        return None if user.two_factor else _activate(user, current)


def turn_off_two_factor(current: CurrentSession) -> None:
    """Removes all factors and recovery codes. Idempotent."""
    with _changing(current) as user:
        if selectors.has_factor(user):
            _withdraw_confirmations(user, keep=current)
            _turn_off(user)


def remove_authenticator(current: CurrentSession) -> None:
    with _changing(current) as user:
        if TOTPDevice.objects.filter(user=user, confirmed=True).delete()[0]:
            _finish_removing(user, current)


def remove_passkey(current: CurrentSession, *, passkey_id: int) -> None:
    with _changing(current) as user:
        if not Passkey.objects.filter(user_id=user.id, id=passkey_id).delete()[0]:
            raise no_such("passkey")
        _finish_removing(user, current)


def replace_recovery_codes(current: CurrentSession) -> list[str]:
    with _changing(current) as user:
        if not user.two_factor:
            raise Conflict(_("two-step log-in is off; add a second factor first"))
        _withdraw_confirmations(user, keep=current)
        warn_owner("codes_replaced", user)
        return replace_codes(user.id)


def reset_factors(*, user_id: int, maker: str = "") -> None:
    """Removes all factors and ends all sessions, for the administrator `maker` or the operator."""
    with atomic("accounts"):
        user = User.objects.lock(user_id).get(user_id)
        if user is None or not (user.two_factor or any(selectors.get_factors(user))):
            raise Conflict(_("this account has no second factor"))
        _remove_all(user, mail="factors_reset")
        end_all_sessions(user)
        record_intervention(user, Intervention.REMOVED_FACTORS, maker=maker)


def remove_factors_since(user: User, moment: datetime) -> None:
    """Removes the locked user's newer factors, without a mail."""
    old_apps, old_passkeys = select_factors_before(user, moment)
    TOTPDevice.objects.filter(user=user).exclude(id__in=old_apps).delete()
    Passkey.objects.filter(user_id=user.id).exclude(id__in=old_passkeys).delete()
    if not (old_apps.exists() or old_passkeys.exists()):
        _remove_all(user, mail=None)


def enrol_staff(*, user_id: int) -> AuthenticatorKey:
    """Replaces a user's app on behalf of the operator. It leaves `two_factor` as it is."""
    with atomic("accounts"):
        user = User.objects.lock(user_id)[user_id]
        TOTPDevice.objects.filter(user=user).delete()
        device = TOTPDevice.objects.create(user=user, name=_DEVICE_NAME)
        _withdraw_confirmations(user)
        if user.two_factor:
            warn_owner("authenticator_added", user)
    return AuthenticatorKey(b32encode(device.bin_key).decode(), device.config_url)


@contextmanager
def _changing(current: CurrentSession) -> Iterator[User]:
    """Opens a transaction, and locks the user of a confirmed session."""
    with atomic("accounts"):
        user = lock_session_owner(current)
        permissions.act_as_confirmed.check(
            is_confirmed=selectors.is_confirmed(user, current.family)
        )
        yield user


@contextmanager
def _adding(current: CurrentSession) -> Iterator[User]:
    with _changing(current) as user:
        permissions.add_factor.check(
            has_factor=selectors.has_factor(user),
            admin_needs_factor=selectors.admin_needs_factor(user),
            by_provider=not user.has_usable_password(),  # nothing else confirms such a session
        )
        yield user


def _check_passkey_limit(user: User) -> None:
    num_passkeys = Passkey.objects.filter(user_id=user.id).count()
    permissions.add_one_more_passkey.check(num_passkeys=num_passkeys, limit=MAX_PASSKEYS)


def _finish_adding(user: User, current: CurrentSession, *, mail: str) -> Activation | None:
    if not user.two_factor:
        activation = _activate(user, current)
        keep_for_first_factor(user)
        return activation
    warn_owner(mail, user)
    return None


def _activate(user: User, current: CurrentSession) -> Activation:
    login = selectors.find_login(user, current.family)
    if login:
        login.factor_at = login.confirmed_at = timezone.now()
    user.two_factor = True
    end_all_sessions(user, "two_factor")
    warn_owner("two_factor_on", user)
    return Activation(start_session(user, successor_of=login), replace_codes(user.id))


def _withdraw_confirmations(user: User, *, keep: CurrentSession | None = None) -> None:
    """Makes sessions repeat their log-in, because the factor that they gave may be stolen.

    Until then, they can neither change factors nor use the admin.
    """
    logins = Login.objects.filter(user_id=user.id, epoch=user.session_epoch).exclude(factor_at=None)
    logins.exclude(family=keep.family if keep else "").update(confirmed_at=None, factor_at=None)


def _finish_removing(user: User, current: CurrentSession) -> None:
    _withdraw_confirmations(user, keep=current)
    factors = selectors.get_factors(user)
    if factors.has_authenticator or factors.passkeys:
        warn_owner("factor_removed", user)
    else:
        _turn_off(user)


def _turn_off(user: User) -> None:
    """Keeps the last administrator from shutting the admin, which only a shell would reopen."""
    if selectors.admin_needs_factor(user) and not selectors.is_linked(user):
        require_other_administrator(user)
    _remove_all(user, mail="two_factor_off")


def _remove_all(user: User, *, mail: str | None) -> None:
    for model in (TOTPDevice, Passkey, RecoveryCode):
        model.objects.filter(user_id=user.id).delete()
    user.two_factor, user.num_wrong_codes = False, 0
    user.save(update_fields=["two_factor", "num_wrong_codes"])
    if mail:
        warn_owner(mail, user)
