"""Profiles: the viewer's own account, and every user's."""

from typing import Unpack

from accounts import selectors, services
from accounts import serializers as shapes
from accounts.examples import ACCOUNT, PERSON
from accounts.presentation import show_account, show_person
from accounts.profiles import Profile
from hydration.shapes import Json
from operations.declaring import OptionalAuth, SignedIn, operation


@operation(
    "GET /users/me",
    tag="users",
    scope="read",
    response=shapes.UserAnswer,
    response_example={"user": ACCOUNT},
)
def get_account(caller: SignedIn) -> Json:
    """Get my account."""
    return {"user": show_account(selectors.get_account(caller.viewer_id))}


@operation(
    "PATCH /users/me",
    tag="users",
    scope="write",
    body=shapes.ProfileBody,
    response=shapes.UserAnswer,
    request_example={"display_name": "Alice", "bio": "Writes."},
    response_example={"user": ACCOUNT},
)
def update_profile(caller: SignedIn, **changes: Unpack[Profile]) -> Json:
    """Edit my profile.

    Fields that are left out keep their values.
    """
    return {"user": show_account(services.update_profile(user_id=caller.viewer_id, **changes))}


@operation(
    "DELETE /users/me",
    tag="users",
    rate="login",
    body=shapes.DeleteAccountBody,
    errors=[403],
    request_example={"password": "pass123"},
)
def delete_account(caller: SignedIn, password: str) -> None:
    """Delete my account.

    Also deletes the account's tweets. The body holds the account's `password`; a wrong one is a
    403.
    """
    services.delete_account(user_id=caller.viewer_id, password=password, address=caller.address)


@operation(
    "GET /users/{name}",
    tag="users",
    scope="read",
    response=shapes.UserAnswer,
    response_example={"user": PERSON},
)
def get_user(caller: OptionalAuth, name: str) -> Json:
    """Get a user.

    By id or by username, ignoring case.
    """
    return {"user": show_person(selectors.get_profile(name, viewer_id=caller.viewer_id))}
