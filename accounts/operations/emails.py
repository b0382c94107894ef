"""Operations that read, change and confirm the account's e-mail address."""

from accounts import selectors, serializers, services
from accounts.examples import ACCOUNT, TOKENS
from accounts.operations.shared import serialize_session, session_of
from accounts.presentation import serialize_email
from accounts.serializers.sessions import ReclaimBody
from accounts.services import emails, reclaiming
from hydration.shapes import Json
from operations import responses
from operations.declaring import NoToken, SignedIn, operation

# The error message for a `link` that is used again. Gateways compare against it.
ALREADY_CONFIRMED = emails.ALREADY_CONFIRMED_MESSAGE

_EMAIL_EXAMPLE = {"email": "alice@example.com", "email_state": "confirmed", "new_email": None}
_LINK_EXAMPLE = {"link": "WzkwNzMxMy…"}


@operation(
    "GET /users/me/email",
    tag="users",
    response=serializers.EmailAnswer,
    response_example=_EMAIL_EXAMPLE,
)
def get_email(caller: SignedIn) -> Json:
    """Get my e-mail address."""
    return serialize_email(selectors.get_account(caller.viewer_id))


@operation(
    "POST /users/me/email",
    tag="users",
    rate="login",
    body=serializers.EmailBody,
    response=serializers.EmailAnswer,
    errors=[403],
    request_example={"email": "alice@example.org", "password": "pass123"},
    response_example=_EMAIL_EXAMPLE | {"new_email": "alice@example.org"},
)
def change_email(caller: SignedIn, email: str, password: str | None = None) -> Json:
    """Change my e-mail address.

    A confirmation link is sent to the new address. The old address remains in use until the new one
    is confirmed. A wrong `password` results in a 403.
    An account without a password omits it, and needs a confirmed session.
    With two-step log-in, the session must be confirmed, too.
    """
    user = services.change_email(
        user_id=caller.viewer_id,
        email=email,
        password=password,
        family=caller.token_family,
        ip_address=caller.address,
    )
    return serialize_email(user)


@operation(
    "DELETE /users/me/email/pending",
    tag="users",
    response=serializers.EmailAnswer,
    response_example=_EMAIL_EXAMPLE,
)
def cancel_email_change(caller: SignedIn) -> Json:
    """Cancel the change of my e-mail address."""
    return serialize_email(services.cancel_email_change(user_id=caller.viewer_id))


@operation("POST", internal=True)
def dismiss_email_notice(caller: SignedIn) -> None:
    """Records that the caller has read the notice about their address."""
    emails.dismiss_email_notice(user_id=caller.viewer_id)


@operation("POST /users/me/email/resend", tag="users")
def resend_confirmation(caller: SignedIn) -> None:
    """Get a link that confirms my e-mail address.

    The link is sent to the new address if a change is pending.
    """
    services.resend_confirmation(user_id=caller.viewer_id, ip_address=caller.address)


@operation(
    "POST /users/me/email/confirm",
    tag="users",
    rate="login",
    body=serializers.LinkBody,
    response=serializers.SessionAnswer,
    returns=responses.SessionResponse,
    errors=[403, 409],
    request_example=_LINK_EXAMPLE,
    response_example={"user": ACCOUNT, **TOKENS},
)
def confirm_email(caller: SignedIn, link: str) -> Json:
    """Confirm my e-mail address by the mailed link.

    Starts a new session. If the address changes, all other sessions end.
    """
    return serialize_session(services.confirm_email(session_of(caller), link=link))


@operation(
    "POST /users/email/release",
    tag="users",
    body=serializers.LinkBody,
    request_example=_LINK_EXAMPLE,
)
def release_email(caller: NoToken, link: str) -> None:
    """Take my e-mail address off somebody else's account.

    This works only while that account has not confirmed the address. `POST /users/forgot` mails the
    link.
    """
    services.release_email(link=link)


@operation("GET", internal=True, body=serializers.LinkBody)
def read_reclaim_link(caller: NoToken, link: str) -> Json:
    """Returns the name of the account that the link takes back."""
    return {"username": reclaiming.get_reclaimable_user(link).username}


@operation("POST", internal=True, body=ReclaimBody)
def reclaim_account(caller: NoToken, link: str, new_password: str) -> None:
    """Undoes a change of address or a first factor, by the link in the mail about it."""
    reclaiming.reclaim_account(link=link, new_password=new_password)
