"""The pages' calls for single sign-on. Apps reach it through the consent page of OAuth."""

from django.conf import settings

from accounts import selectors, serializers, services
from accounts.mail import texts
from accounts.oidc.code_flow import MAX_REQUESTS
from accounts.operations.shared import serialize_outcome, serialize_session, session_of
from common.resilience.thread_slots import WAIT_SECONDS
from common.times import format_time
from hydration.shapes import Json
from operations import responses
from operations.declaring import NoToken, SignedIn, operation

# A missed deadline would open the gateway's circuit breaker for all calls to this service.
_PROVIDER_SECONDS = MAX_REQUESTS * (WAIT_SECONDS + settings.OIDC_TIMEOUT_SECONDS)


@operation("POST", internal=True, body=serializers.BeginSsoBody, extra_seconds=_PROVIDER_SECONDS)
def begin_sso(
    caller: NoToken, /, is_fresh: bool, follows_logout: bool = False, **intent: str
) -> Json:
    secret, url = services.begin_sso(intent, is_fresh=is_fresh, follows_logout=follows_logout)
    return {"secret": secret, "url": url}


@operation("GET", internal=True, body=serializers.PendingLoginBody)
def read_sso_intent(caller: NoToken, secret: str) -> Json:
    return services.get_sso_intent(secret)


@operation(
    "POST",
    internal=True,
    body=serializers.CallbackBody,
    extra_seconds=_PROVIDER_SECONDS,
)
def finish_sso(caller: NoToken, /, **fields: str) -> Json:
    callback = services.Callback(**fields)
    return serialize_outcome(
        services.finish_sso(callback, ip_address=caller.address, device=caller.device)
    )


@operation(
    "POST",
    internal=True,
    rate="login",
    body=serializers.CallbackBody,
    extra_seconds=_PROVIDER_SECONDS,
)
def repeat_sso(caller: SignedIn, /, **fields: str) -> Json:
    step = services.repeat_sso(
        session_of(caller), services.Callback(**fields), device=caller.device
    )
    return serialize_outcome(step) if step else {}


@operation("GET", internal=True, extra_seconds=_PROVIDER_SECONDS)
def get_sso_logout(caller: NoToken) -> Json:
    return {"url": services.find_sso_logout_url()}


@operation("GET", internal=True, body=serializers.PendingLoginBody)
def read_new_identity(caller: NoToken, secret: str) -> Json:
    identity = services.get_new_identity(secret)
    return {
        "subject": identity.claims.subject,
        "username": identity.claims.username,
        "email": identity.claims.email,
        "registration": identity.registration,
        "has_old_invitation": identity.has_old_invitation,
        "mailed_username": identity.mailed_user and identity.mailed_user.username,
        "sends_email": texts.can_send(),
        "has_applied": selectors.select_application(identity.claims).exists(),
    }


@operation(
    "POST",
    internal=True,
    body=serializers.RegisterIdentityBody,
    returns=responses.SessionResponse,
)
def register_identity(
    caller: NoToken, secret: str, email: str, username: str, reason: str = ""
) -> Json:
    session = services.register_identity(
        secret=secret,
        email=email,
        username=username,
        reason=reason,
        ip_address=caller.address,
        device=caller.device,
    )
    return serialize_session(session) if session else {"awaits_approval": True}


@operation("POST", internal=True, body=serializers.LinkIdentityBody)
def link_identity(caller: NoToken, secret: str, email: str, password: str) -> Json:
    outcome = services.link_by_password(
        secret=secret,
        email=email,
        password=password,
        ip_address=caller.address,
        device=caller.device,
    )
    return serialize_outcome(outcome)


@operation("POST", internal=True, body=serializers.LinkByMailBody)
def link_identity_by_mail(caller: NoToken, secret: str, link: str) -> Json:
    outcome = services.link_by_mail(
        secret=secret, link=link, ip_address=caller.address, device=caller.device
    )
    return serialize_outcome(outcome)


@operation("GET", internal=True)
def get_identity(caller: SignedIn) -> Json:
    """Returns how the user logs in, and how far this session has repeated that."""
    user = selectors.get_account(caller.viewer_id)
    expiry = selectors.find_expiry(user)
    return {
        "is_linked": selectors.is_linked(user),
        "expires_at": expiry and format_time(expiry),
        "lacks_password": not user.has_usable_password(),
        "has_passed_first_step": selectors.has_passed_first_step(user, caller.token_family),
        "is_confirmed": selectors.is_confirmed(user, caller.token_family),
    }


@operation("GET", internal=True, is_counted=False)
def get_sso_expiry(caller: SignedIn) -> Json:
    """Returns when the user's sessions end, or null if that is still far off."""
    moment = selectors.find_near_expiry(caller.viewer_id)
    return {"expires_at": moment and format_time(moment)}
