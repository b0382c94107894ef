"""Operations on the caller's own account and on other users' profiles."""

from typing import Unpack

import orjson

from accounts import selectors, serializers, services
from accounts.examples import ACCOUNT, PERSON
from accounts.presentation import serialize_account, serialize_person
from accounts.profiles import Profile
from accounts.serializers import ProfilesQuery
from common.http.lookups import read_ids
from grpc_services.clients.accounts import User
from hydration.read import load_people
from hydration.shapes import Json
from hydration.shapes.users import AUTHOR_EXAMPLE, serialize_user
from operations import responses
from operations.declaring import NoToken, OptionalAuth, SignedIn, operation


@operation(
    "GET /users/me",
    tag="users",
    scope="read",
    response=serializers.UserAnswer,
    returns=responses.UserResponse,
    response_example={"user": ACCOUNT},
)
def get_account(caller: SignedIn) -> Json:
    """Get my account."""
    return {"user": serialize_account(selectors.get_account(caller.viewer_id))}


@operation(
    "PATCH /users/me",
    tag="users",
    scope="write",
    body=serializers.ProfileBody,
    response=serializers.UserAnswer,
    returns=responses.UserResponse,
    request_example={"display_name": "Alice", "bio": "Writes."},
    response_example={"user": ACCOUNT},
)
def update_profile(caller: SignedIn, **changes: Unpack[Profile]) -> Json:
    """Edit my profile.

    Fields that are left out keep their values.
    """
    return {"user": serialize_account(services.update_profile(user_id=caller.viewer_id, **changes))}


@operation(
    "DELETE /users/me",
    tag="users",
    rate="login",
    body=serializers.DeleteAccountBody,
    errors=[403, 409],
    request_example={"password": "pass123"},
)
def delete_account(caller: SignedIn, password: str | None = None) -> None:
    """Delete my account.

    Also deletes the account's tweets. The body must contain the account's `password`. A wrong
    password results in a 403.
    An account without a password omits it, and needs a confirmed session.
    With two-step log-in, the session must be confirmed, too.
    The last administrator gets a 409 while the site has other members, and so does somebody whose
    followers are still being moved.
    """
    services.delete_account(
        user_id=caller.viewer_id,
        password=password,
        family=caller.token_family,
        ip_address=caller.address,
    )


@operation(
    "GET /users/{name}",
    tag="users",
    scope="read",
    query=serializers.SuspendedQuery,
    response=serializers.UserAnswer,
    returns=responses.UserResponse,
    response_example={"user": PERSON},
)
def get_user(caller: OptionalAuth, name: str, with_suspended: bool = False) -> Json:
    """Get a user.

    `name` is an id or a username. Case does not matter.
    """
    person = selectors.get_profile(name, viewer_id=caller.viewer_id, with_suspended=with_suspended)
    return {"user": serialize_person(person)}


@operation(
    "GET /users",
    tag="users",
    scope="read",
    query=serializers.UserLookupQuery,
    response=serializers.UserLookupAnswer,
    returns=responses.AuthorList,
    response_example={"users": [AUTHOR_EXAMPLE]},
)
def look_up_users(
    caller: OptionalAuth, ids: str = "", usernames: str = "", handles: str = ""
) -> bytes:
    """Look up several users.

    Returns each user once, in the short form of a tweet's author: first the users in `ids`, then
    the users in `usernames` and `handles`, in the order given. Leaves out unknown and suspended
    users, users whom you block, and users who block you.
    """
    owners = _find_owners(f"{usernames},{handles}".lower().split(","))
    user_ids = list(dict.fromkeys([*read_ids(ids), *(user.id for user in owners.values())]))
    people = load_people(user_ids, viewer_id=caller.viewer_id)
    fragments = {id: people.json_of(id) for id in user_ids if people.may_see(None, author_id=id)}
    # The names are compared with those in the response, because the cache may lag after a renaming.
    former = {
        name: str(user.id)
        for name, user in owners.items()
        if user.id in fragments and name != orjson.loads(fragments[user.id])["username"].lower()
    }
    rest = b',"former_usernames":%b' % orjson.dumps(former) if former else b""
    return b'{"users":[%b]%b}' % (b",".join(fragments.values()), rest)


@operation("GET", internal=True, scope="read", query=ProfilesQuery, returns=responses.UserList)
def look_up_profiles(caller: OptionalAuth, ids: list[str]) -> Json:
    """Works like `get_user` for several ids, and leaves out the ids that would be a 404."""
    people = selectors.get_profiles(list(map(int, ids)), viewer_id=caller.viewer_id)
    return {"users": list(map(serialize_person, people))}


@operation(
    "GET",
    internal=True,
    scope="read",
    query=ProfilesQuery,
    is_counted=False,
    returns=responses.UserList,
)
def get_public_profiles(caller: NoToken, ids: list[str]) -> Json:
    """Returns profiles as an anonymous visitor sees them.

    Gateways call this to get the full profiles of the authors in another operation's response.
    """
    return {"users": list(map(serialize_user, selectors.get_users(list(map(int, ids))).values()))}


def _find_owners(names: list[str]) -> dict[str, User]:
    owners = selectors.find_username_owners(names)
    return {name: user for name in names if (user := owners.get(name))}
