"""Moving from and to other servers. These operations have no scope, so apps are refused."""

from accounts import selectors
from accounts.operations.shared import session_of
from accounts.serializers.moving import AliasBody, AliasesResponse, MoveBody
from accounts.services import moving
from common.ids import require_id
from hydration.shapes import Json
from operations.declaring import SignedIn, operation

_ID = "912345678901234567"
_ALIAS = {"user_id": _ID, "username": "dora@example.org", "uri": "https://example.org/users/dora"}


@operation(
    "GET /users/me/aliases",
    needs_federation=True,
    tag="users",
    response=AliasesResponse,
    response_example={"aliases": [_ALIAS]},
)
def list_aliases(caller: SignedIn) -> Json:
    """List my old accounts on other servers."""
    return {"aliases": selectors.get_account(caller.viewer_id).aliases or []}


@operation(
    "POST /users/me/aliases",
    needs_federation=True,
    tag="users",
    body=AliasBody,
    response=AliasesResponse,
    errors=[404, 422],
    request_example={"user_id": _ID},
    response_example={"aliases": [_ALIAS]},
)
def add_alias(caller: SignedIn, user_id: str) -> Json:
    """Name an old account of mine.

    That account can then move its followers to you. You can name five.
    """
    user = moving.add_alias(user_id=caller.viewer_id, alias_id=require_id(user_id, "user"))
    return {"aliases": user.aliases}


@operation("DELETE /users/me/aliases/{user_id}", needs_federation=True, tag="users")
def remove_alias(caller: SignedIn, user_id: str) -> None:
    """Remove an old account of mine.

    The followers who have moved stay.
    """
    moving.remove_alias(user_id=caller.viewer_id, alias_id=require_id(user_id, "user"))


@operation(
    "POST /users/me/move",
    needs_federation=True,
    tag="users",
    rate="login",
    body=MoveBody,
    errors=[403, 409, 422],
    request_example={"user_id": _ID, "password": "pass123"},
)
def move_away(caller: SignedIn, user_id: str, password: str | None = None) -> None:
    """Move my followers to an account on another server.

    That account must name yours as an alias, and a look-up must have read it within ten minutes.
    This works once in 30 days, and needs the same proof as deleting the account.
    """
    moving.move_away(
        session_of(caller),
        target_id=require_id(user_id, "user"),
        password=password,
        ip_address=caller.address,
    )


@operation("DELETE /users/me/move", needs_federation=True, tag="users")
def cancel_move(caller: SignedIn) -> None:
    """Remove the notice that I have moved.

    People can follow you again. The followers who have moved do not come back.
    """
    moving.cancel_move(user_id=caller.viewer_id)
