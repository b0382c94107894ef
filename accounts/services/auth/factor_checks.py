"""Checks a second factor. Every way to log in uses `check_factor`."""

import math
import re
import unicodedata
from dataclasses import dataclass, field
from typing import Any

from django.utils import timezone
from django.utils.translation import gettext as _
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts.auth import attempts
from accounts.auth.code_delays import describe_delay
from accounts.models import Method, Passkey, Step, User
from accounts.services.auth.pending_logins import begin_step, finish_step
from accounts.services.auth.recovery_codes import spend_code
from accounts.services.mailing import warn_owner
from common.database.transactions import atomic
from common.errors import Invalid, TooMany, Unauthenticated
from common.observability.metrics import FACTOR_CHECKS

_WRONG_CODES_BEFORE_MAIL = 5
_APP_CODE_PATTERN = re.compile(r"[0-9]{1,8}")


@dataclass(frozen=True, slots=True)
class Proof:
    """Holds the user's second factor. If there is a passkey, the code is ignored."""

    code: str = field(default="", repr=False)  # from the authenticator app, or a recovery code
    passkey: str = field(default="", repr=False)  # a credential: see `accounts.auth.passkeys`

    @property
    def method(self) -> Method:
        if self.passkey:
            return Method.PASSKEY
        is_from_app = _APP_CODE_PATTERN.fullmatch(normalize_code(self.code))
        return Method.AUTHENTICATOR if is_from_app else Method.RECOVERY_CODE


def normalize_code(code: str) -> str:
    """Removes spaces and dashes, and converts the full-width characters of Asian keyboards."""
    return re.sub(r"\W", "", unicodedata.normalize("NFKC", code))


def missing_code_error() -> Unauthenticated:
    return Unauthenticated.of_field(
        "code", _("is required, because this account has a second factor")
    )


def check_factor(user: User, proof: Proof) -> Method:
    """Spends the code or the passkey's challenge. Raises `Unauthenticated` or `TooMany`.

    Call it inside `attempts.limit_attempts`, and outside transactions, because it must commit a
    failure. Each wrong code of the app doubles the wait for the next. A recovery code or a passkey
    works during that wait and ends it, so a thief of the password cannot prolong it for the owner.
    """
    if not (proof.code or proof.passkey):
        raise missing_code_error()
    method = proof.method
    with atomic("accounts"):
        owner = User.objects.lock(user.id).get(user.id)
        if owner is None or owner.session_epoch != user.session_epoch:
            raise Unauthenticated(_("the account has just changed; log in again"))
        if method == Method.PASSKEY:
            is_right = _spend_assertion(owner, proof.passkey)
        elif method == Method.AUTHENTICATOR:
            is_right = _spend_app_code(owner, normalize_code(proof.code))
        else:
            is_right = spend_code(owner.id, normalize_code(proof.code))
        if is_right:
            forget_wrong_codes(owner)
            if method == Method.RECOVERY_CODE:
                warn_owner("recovery_code_used", owner)
        elif method != Method.PASSKEY:
            _record_wrong_code(owner)
    FACTOR_CHECKS.labels(method.value, "right" if is_right else "wrong").inc()
    if is_right:
        return method
    if method == Method.PASSKEY:
        raise Unauthenticated.of_field("passkey", _("was not accepted for this account; try again"))
    raise Unauthenticated.of_field("code", _("is wrong or was already used"))


def check_second_step(user: User, proof: Proof, *, ip_address: str) -> Method:
    """Checks the factor under a rate limit, after the password or a reset link was accepted.

    Passkeys are exempt, because nobody can guess them.
    """
    if proof.passkey or not proof.code:
        return check_factor(user, proof)
    with attempts.limit_attempts(account=user.email, ip_address=ip_address, is_code=True):
        return check_factor(user, proof)


def begin_passkey_check() -> dict[str, Any]:
    """Returns the options for `navigator.credentials.get`. They reveal nothing about accounts."""
    from accounts.auth import passkeys

    with atomic("accounts"):
        return passkeys.build_request_options(begin_step(Step.USE_PASSKEY))


def get_passkey_owner(credential: str) -> User:
    """Returns the user whom the credential names, without verifying it."""
    from accounts.auth import passkeys

    rows = Passkey.objects.filter(credential_id=passkeys.read_assertion(credential).credential_id)
    owner: User | None = User.objects.filter(id__in=rows.values("user_id")).first()
    if owner is None or owner.is_barred_demo:  # anybody could add a passkey to a demo account
        raise Unauthenticated.of_field(
            "passkey", _("belongs to no account; it may have been removed")
        )
    return owner


def _spend_assertion(user: User, credential: str) -> bool:
    from accounts.auth import passkeys

    credential_id, challenge = passkeys.read_assertion(credential)
    passkey = Passkey.objects.filter(user_id=user.id, credential_id=credential_id).first()
    if passkey is None or not finish_step(Step.USE_PASSKEY, challenge):
        return False
    try:
        passkey.sign_count = passkeys.verify_assertion(credential, passkey, challenge=challenge)
    except Invalid:
        return False
    passkey.used_at = timezone.now()
    passkey.save(update_fields=["sign_count", "used_at"])
    return True


def _spend_app_code(user: User, code: str) -> bool:
    device = TOTPDevice.objects.select_for_update().filter(user=user, confirmed=True).first()
    if device is None:
        return False
    is_allowed, details = device.verify_is_allowed()
    if not is_allowed:
        FACTOR_CHECKS.labels(Method.AUTHENTICATOR.value, "delayed").inc()
        seconds = max(1, math.ceil((details["locked_until"] - timezone.now()).total_seconds()))
        raise TooMany(
            describe_delay(seconds, has_recovery_codes=user.two_factor), retry_after=seconds
        )
    return bool(device.verify_token(code))


def forget_wrong_codes(user: User) -> None:
    """Ends the wait for the next code of the app. The caller has locked the user."""
    User.objects.filter(id=user.id, num_wrong_codes__gt=0).update(num_wrong_codes=0)
    TOTPDevice.objects.filter(user=user, throttling_failure_count__gt=0).update(
        throttling_failure_count=0, throttling_failure_timestamp=None
    )


def _record_wrong_code(user: User) -> None:
    user.num_wrong_codes += 1
    user.save(update_fields=["num_wrong_codes"])
    if user.num_wrong_codes == _WRONG_CODES_BEFORE_MAIL:
        warn_owner("wrong_codes", user)
