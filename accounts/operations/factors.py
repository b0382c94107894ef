"""Operations on the account's second factors.

Only the pages add passkeys, because browsers bind a passkey to the origin that created it.
"""

from accounts import selectors, serializers, services
from accounts.examples import ACCOUNT, TOKENS
from accounts.operations.shared import serialize_session, session_of
from accounts.presentation import serialize_passkey
from accounts.services.auth.factors import Activation
from common.ids import require_id
from hydration.shapes import Json
from operations.declaring import SignedIn, operation

_CODES_EXAMPLE = {"recovery_codes": ["7k2m-q9xd-04tb-hw5e"]}
_ACTIVATION_EXAMPLE = {**_CODES_EXAMPLE, "session": {"user": ACCOUNT, **TOKENS}}


@operation(
    "GET /users/me/factors",
    tag="sessions",
    response=serializers.FactorsAnswer,
    response_example={
        "two_factor": True,
        "authenticator": True,
        "passkeys": [],
        "num_recovery_codes": 10,
        "admin_needs_factor": False,
        "confirmed": False,
    },
)
def get_factors(caller: SignedIn) -> Json:
    """List my second factors.

    Every change of them needs a confirmed session, or results in a 403 that names `session`. See
    `POST /users/me/confirm`.
    """
    user = selectors.get_account(caller.viewer_id)
    factors = selectors.get_factors(user)
    return {
        "two_factor": user.two_factor,
        "authenticator": factors.has_authenticator,
        "passkeys": list(map(serialize_passkey, factors.passkeys)),
        "num_recovery_codes": factors.num_recovery_codes,
        "admin_needs_factor": selectors.admin_needs_factor(user),
        "confirmed": selectors.is_confirmed(user, caller.token_family),
    }


@operation(
    "POST /users/me/factors/authenticator/key",
    tag="sessions",
    response=serializers.AuthenticatorKeyAnswer,
    errors=[403],
    response_example={"key": "JBSWY3DP…", "link": "otpauth://totp/microblog:alice?…"},
)
def begin_authenticator(caller: SignedIn) -> Json:
    """Get a key for an authenticator app.

    Nothing changes until this session sends the app's first code.
    """
    return services.begin_authenticator(session_of(caller))._asdict()


@operation(
    "POST /users/me/factors/authenticator",
    tag="sessions",
    body=serializers.FirstCodeBody,
    response=serializers.ActivationAnswer,
    errors=[403, 409],
    request_example={"code": "492039"},
    response_example=_ACTIVATION_EXAMPLE,
)
def add_authenticator(caller: SignedIn, code: str) -> Json:
    """Add an authenticator app by its first code.

    It replaces any earlier app. A first factor turns two-step log-in on, which ends all sessions
    and apps' tokens. The response then has a new session and the recovery codes.
    """
    return _serialize_activation(services.add_authenticator(session_of(caller), code=code))


@operation("DELETE /users/me/factors/authenticator", tag="sessions", errors=[403, 409])
def remove_authenticator(caller: SignedIn) -> None:
    """Remove my authenticator app.

    Removing the last factor turns two-step log-in off.
    """
    services.remove_authenticator(session_of(caller))


@operation("POST", internal=True, body=serializers.PasskeyNameBody)
def begin_passkey(caller: SignedIn, name: str = "") -> Json:
    """Returns the browser's options. A bad name is refused here, before the device saves a key."""
    return services.begin_passkey(session_of(caller))


@operation("POST", internal=True, body=serializers.NewPasskeyBody)
def add_passkey(caller: SignedIn, passkey: str, name: str = "") -> Json:
    activation = services.add_passkey(
        session_of(caller), credential=passkey, name=name or caller.device or "Passkey"
    )
    return _serialize_activation(activation)


@operation("DELETE /users/me/factors/passkeys/{passkey_id}", tag="sessions", errors=[403, 409])
def remove_passkey(caller: SignedIn, passkey_id: str) -> None:
    """Remove one of my passkeys.

    Removing the last factor turns two-step log-in off.
    """
    services.remove_passkey(session_of(caller), passkey_id=require_id(passkey_id, "passkey"))


@operation(
    "POST /users/me/factors/recovery-codes",
    tag="sessions",
    response=serializers.RecoveryCodesAnswer,
    errors=[403, 409],
    response_example=_CODES_EXAMPLE,
)
def replace_recovery_codes(caller: SignedIn) -> Json:
    """Get new recovery codes.

    The earlier codes stop working.
    """
    return {"recovery_codes": services.replace_recovery_codes(session_of(caller))}


@operation(
    "POST /users/me/factors",
    tag="sessions",
    response=serializers.ActivationAnswer,
    errors=[403, 409],
    response_example=_ACTIVATION_EXAMPLE,
)
def turn_on_two_factor(caller: SignedIn) -> Json:
    """Turn two-step log-in on.

    This is for staff whose authenticator app guards only the admin. It ends all sessions and apps'
    tokens.
    """
    return _serialize_activation(services.turn_on_two_factor(session_of(caller)))


@operation("DELETE /users/me/factors", tag="sessions", errors=[403, 409])
def turn_off_two_factor(caller: SignedIn) -> None:
    """Turn two-step log-in off.

    Removes the authenticator app, all passkeys and the recovery codes.
    """
    services.turn_off_two_factor(session_of(caller))


def _serialize_activation(activation: Activation | None) -> Json:
    if activation is None:
        return {"recovery_codes": [], "session": None}
    return {
        "recovery_codes": activation.recovery_codes,
        "session": serialize_session(activation.session),
    }
