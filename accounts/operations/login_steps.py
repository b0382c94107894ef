"""The pages' log-in with a second factor or a passkey. The API sends a code with the password."""

from accounts import selectors, serializers, services
from accounts.models import Method, User
from accounts.operations.shared import serialize_outcome
from hydration.shapes import Json
from operations.declaring import NoToken, operation


@operation("POST", internal=True, body=serializers.CredentialsBody)
def begin_login(caller: NoToken, email: str, password: str) -> Json:
    secret = services.begin_login(email=email, password=password, ip_address=caller.address)
    return {"secret": secret}


@operation("GET", internal=True, body=serializers.PendingLoginBody)
def read_pending_login(caller: NoToken, secret: str) -> Json:
    """Returns which factors the page can ask for."""
    return _describe_factors(services.get_pending_user(secret))


@operation("GET", internal=True, body=serializers.LinkBody)
def read_reset_link(caller: NoToken, link: str) -> Json:
    """Returns the owner's name, and which factors the page can ask for."""
    user = services.get_link_owner(link)
    return _describe_factors(user) | {"username": user.username}


@operation("POST", internal=True, body=serializers.SecondStepBody)
def finish_login(caller: NoToken, secret: str, code: str = "", passkey: str = "") -> Json:
    proof = services.Proof(code, passkey)
    result = services.finish_login(
        secret=secret, proof=proof, ip_address=caller.address, device=caller.device
    )
    return serialize_outcome(result) | {"by_recovery_code": proof.method == Method.RECOVERY_CODE}


@operation("POST", internal=True)
def begin_passkey_check(caller: NoToken) -> Json:
    return services.begin_passkey_check()


@operation("POST", internal=True, body=serializers.PasskeyBody)
def log_in_by_passkey(caller: NoToken, passkey: str) -> Json:
    return serialize_outcome(
        services.log_in_by_passkey(passkey=passkey, ip_address=caller.address, device=caller.device)
    )


def _describe_factors(user: User) -> Json:
    factors = selectors.get_factors(user)
    return {
        "two_factor": user.two_factor,
        "authenticator": factors.has_authenticator,
        "passkeys": [{"host": passkey.host} for passkey in factors.passkeys],
    }
