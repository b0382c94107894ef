"""Changing one's username. These operations have no scope, so apps are refused."""

from accounts import selectors, serializers
from accounts.examples import ACCOUNT, TOKENS
from accounts.models import FormerUsername
from accounts.operations.shared import serialize_session, session_of
from accounts.services import renaming
from common.errors import Invalid
from hydration.shapes import Json
from operations import responses
from operations.declaring import SignedIn, operation


@operation(
    "POST /users/me/username",
    tag="users",
    rate="login",
    body=serializers.UsernameBody,
    response=serializers.SessionAnswer,
    returns=responses.SessionResponse,
    errors=[403, 409],
    request_example={"username": "alice", "password": "pass123"},
    response_example={"user": ACCOUNT, **TOKENS},
)
def change_username(caller: SignedIn, username: str, password: str | None = None) -> Json:
    """Change my username.

    This works once in 30 days. Former names still lead to you, and nobody else gets them. Use the
    new tokens from now on. An account without a password omits it, and needs a confirmed session.
    """
    session = renaming.change_username(
        session_of(caller), username=username, password=password, ip_address=caller.address
    )
    return serialize_session(session)


@operation("GET", internal=True)
def get_usernames(caller: SignedIn) -> Json:
    """Returns the caller's names, and why the present one cannot change now."""
    user, refusal = selectors.get_account(caller.viewer_id), None
    try:
        renaming.check_may_rename(user)
    except Invalid as error:
        [refusal] = error.fields["username"]
    return {
        "username": user.username,
        "former": FormerUsername.list_held_by(user.id),
        "refusal": refusal,
    }
