"""Operations for registration, log-in, token refresh, log-out and passwords."""

from accounts import selectors, serializers, services
from accounts.auth import tokens
from accounts.examples import ACCOUNT, TOKENS
from accounts.operations.shared import serialize_session, session_of
from accounts.presentation import serialize_interventions, serialize_login, serialize_tokens
from common.http.pagination import DEFAULT_LIMIT, PageQuery, format_cursor, read_cursor
from common.ids import require_id
from hydration.shapes import Json
from operations import responses
from operations.declaring import NoToken, SignedIn, operation

_CREDENTIALS = {"email": "alice@example.com", "password": "pass123"}
_SESSION_EXAMPLE = {
    "id": "907313420071239680",
    "device": "Firefox on Linux",
    "method": "password",
    "started_at": "2026-11-07T17:20:00.000Z",
    "used_at": "2026-11-09T08:05:00.000Z",
    "current": True,
}


def _find_session(body: Json) -> str | None:
    """Returns the refresh token's session, which is used as the rate-limit key.

    Otherwise all users behind one IP address would share a single rate limit.
    """
    refresh = body.get("refresh")
    return tokens.find_session(refresh) if isinstance(refresh, str) else None


@operation(
    "POST /users/register",
    tag="sessions",
    body=serializers.RegisterBody,
    response=serializers.SessionAnswer,
    returns=responses.SessionResponse,
    is_unfinished=lambda response: "awaits_approval" in response,
    unfinished_response=serializers.ApplicationAnswer,
    errors=[403, 409],
    request_example={"email": "alice@example.com", "username": "alice", "password": "pass123"},
    response_example={"user": ACCOUNT, **TOKENS},
    response_examples={"application": {"awaits_approval": True}},
)
def register(
    caller: NoToken,
    email: str,
    username: str,
    password: str,
    reason: str = "",
    invitation: str = "",
) -> Json:
    """Register.

    If registration requires approval, the response is a 202 without tokens. If registration is
    closed, the response is a 403. `GET /site` returns the registration mode. An `invitation` admits
    you at once in both cases.
    """
    session = services.register(
        email=email,
        username=username,
        password=password,
        reason=reason,
        ip_address=caller.address,
        invitation=invitation,
        device=caller.device,
    )
    return serialize_session(session) if session else {"awaits_approval": True}


@operation(
    "POST /users/login",
    tag="sessions",
    body=serializers.LoginBody,
    response=serializers.SessionAnswer,
    returns=responses.SessionResponse,
    errors=[401],
    request_example=_CREDENTIALS,
    response_example={"user": ACCOUNT, **TOKENS},
)
def log_in(caller: NoToken, email: str, password: str, code: str = "") -> Json:
    """Log in.

    The field `email` also accepts a username. An account with two-step log-in must send `code`.
    After the right password, a missing or wrong code results in a 401 that names that field.
    """
    return serialize_session(
        services.log_in(
            email=email,
            password=password,
            code=code,
            ip_address=caller.address,
            device=caller.device,
        )
    )


@operation(
    "POST /users/login/suspended",
    tag="moderation",
    body=serializers.LoginBody,
    response=serializers.SuspensionAnswer,
    errors=[401],
    request_example=_CREDENTIALS,
    response_example={"token": "OTEy…"},
)
def log_in_suspended(caller: NoToken, email: str, password: str, code: str = "") -> Json:
    """Log in while suspended.

    The token only allows reading and appealing moderators' actions.
    """
    token = services.log_in_suspended(
        email=email, password=password, code=code, ip_address=caller.address
    )
    return {"token": token}


@operation(
    "POST /users/refresh",
    tag="sessions",
    counts_for=_find_session,
    body=serializers.RefreshBody,
    response=serializers.TokensAnswer,
    errors=[401],
    request_example={"refresh": TOKENS["refresh"]},
    response_example=TOKENS,
)
def refresh_session(caller: NoToken, refresh: str) -> Json:
    """Get a new pair of tokens.

    A refresh token can be used once. Repeating the request within 30 seconds returns the same new
    refresh token, provided that the new token is still unused. Any other reuse ends the session.
    """
    return serialize_tokens(services.refresh_session(refresh=refresh, device=caller.device))


@operation(
    "POST /users/logout",
    tag="sessions",
    counts_for=_find_session,
    body=serializers.RefreshBody,
    errors=[401],
    request_example={"refresh": TOKENS["refresh"]},
)
def log_out(caller: NoToken, refresh: str) -> None:
    """Log out.

    Ends the session of the refresh token, and revokes the session's access tokens.
    """
    services.log_out(refresh=refresh)


@operation(
    "GET /hello",
    tag="sessions",
    scope="read",
    response=serializers.HelloAnswer,
    response_example={"message": "Hello, alice"},
)
def hello(caller: SignedIn) -> Json:
    """Try a token."""
    return {"message": f"Hello, {caller.username}"}


@operation(
    "POST /users/me/password",
    tag="sessions",
    rate="login",
    body=serializers.PasswordBody,
    errors=[403],
    request_example={"password": "pass123", "new_password": "correct horse"},
)
def change_password(caller: SignedIn, password: str, new_password: str) -> None:
    """Change the password.

    Ends all sessions, the current one included. A wrong `password` results in a 403.
    With two-step log-in, the session must be confirmed, too.
    """
    services.change_password(
        user_id=caller.viewer_id,
        password=password,
        new_password=new_password,
        ip_address=caller.address,
        family=caller.token_family,
    )


@operation(
    "POST /users/forgot",
    tag="sessions",
    rate="forgot",
    body=serializers.ForgotBody,
    request_example={"email": "alice@example.com"},
)
def forgot_password(caller: NoToken, email: str) -> None:
    """Get a link for a forgotten password.

    The link is sent by e-mail. The response does not say whether the address has an account.
    """
    services.forgot_password(email=email)


@operation(
    "POST /users/reset",
    tag="sessions",
    body=serializers.ResetBody,
    response=serializers.SessionAnswer,
    returns=responses.SessionResponse,
    errors=[401],
    request_example={"link": "WzkwNzMxMy…", "new_password": "correct horse"},
    response_example={"user": ACCOUNT, **TOKENS},
)
def reset_password(
    caller: NoToken, link: str, new_password: str, code: str = "", passkey: str = ""
) -> Json:
    """Choose a new password by the mailed link.

    Ends all sessions and starts a new one. The link works once, within an hour, unless the password
    was changed since. An account with two-step log-in must send `code`, or gets a 401.
    An administrator's password link works in the same way, for 24 hours.
    """
    session = services.reset_password(
        link=link,
        new_password=new_password,
        proof=services.Proof(code, passkey),
        ip_address=caller.address,
        device=caller.device,
    )
    return serialize_session(session)


@operation("DELETE /users/me/sessions", tag="sessions")
def end_sessions(caller: SignedIn) -> None:
    """Log out everywhere.

    Ends all sessions, the current one included.
    """
    services.end_sessions(user_id=caller.viewer_id)


@operation(
    "GET /users/me/sessions",
    tag="sessions",
    query=PageQuery,
    response=serializers.SessionsAnswer,
    response_example={"sessions": [_SESSION_EXAMPLE], "next": None},
)
def list_sessions(caller: SignedIn, cursor: str | None = None, limit: int = DEFAULT_LIMIT) -> Json:
    """List my sessions.

    The newest comes first. Third-party apps are listed at `GET /users/me/apps` instead.
    """
    user = selectors.get_account(caller.viewer_id)
    page = selectors.list_logins(user, cursor=read_cursor(cursor), limit=limit)
    sessions = [serialize_login(login, current_family=caller.token_family) for login in page.items]
    return {"sessions": sessions, "next": format_cursor(page.next)}


@operation("GET", internal=True)
def list_password_links(caller: SignedIn) -> Json:
    """Returns the caller's password links and other interventions. The newest come first."""
    lists = serialize_interventions(selectors.get_account(caller.viewer_id))
    return {name: records[::-1][:DEFAULT_LIMIT] for name, records in lists.items()}


@operation("DELETE /users/me/sessions/{session_id}", tag="sessions")
def end_session(caller: SignedIn, session_id: str) -> None:
    """End one of my sessions.

    Its tokens, live updates and push notifications stop within a few seconds.
    """
    services.end_session(user_id=caller.viewer_id, login_id=require_id(session_id, "session"))


@operation(
    "POST /users/me/confirm",
    tag="sessions",
    rate="login",
    body=serializers.ConfirmSessionBody,
    errors=[403],
    request_example={"password": "pass123", "code": "492039"},
)
def confirm_session(
    caller: SignedIn, password: str | None = None, code: str = "", passkey: str = ""
) -> None:
    """Repeat my log-in.

    For ten minutes after a log-in, the session is confirmed and may change second factors. An
    account with a factor must send `code`. A wrong `password` or `code` results in a 403.
    """
    services.confirm_session(
        session_of(caller),
        password=password or "",
        proof=services.Proof(code, passkey),
        ip_address=caller.address,
        device=caller.device,
    )
