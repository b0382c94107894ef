"""Blocks, mutes, notes and follow requests. Each action responds with the other user."""

from collections.abc import Callable

from accounts import selectors, serializers, services
from accounts.examples import user_with_relation
from accounts.operations.shared import act_on_any_user, act_on_user, changes_person, lists_people
from accounts.presentation import serialize_people
from common.http.pagination import DEFAULT_LIMIT, Page, read_cursor
from hydration.shapes import Json
from operations.declaring import SignedIn


@changes_person("POST /users/{name}/block", user_with_relation(blocking=True), errors=[400])
def block(caller: SignedIn, name: str) -> Json:
    """Block a user.

    `name` is an id or a username. After a block, neither of you can see the other, and any follows
    between you are removed. The user is not notified.
    """
    return act_on_any_user(services.block, caller, name)


@changes_person("DELETE /users/{name}/block", user_with_relation(), errors=[400])
def unblock(caller: SignedIn, name: str) -> Json:
    """Unblock a user.

    Earlier follows between you are not restored.
    """
    return act_on_any_user(services.unblock, caller, name)


@changes_person(
    "POST /users/{name}/mute",
    user_with_relation(muting=True, muted_until="2026-11-24T07:30:00.000Z"),
    body=serializers.MuteBody,
    request_example={"duration": 86400, "notifications": False},
)
def mute(
    caller: SignedIn, name: str, duration: int | None = None, notifications: bool | None = None
) -> Json:
    """Mute a user.

    `name` is an id or a username. Your timelines leave out the user's tweets. The user is not
    notified. Muting again replaces the earlier mute.
    """
    arguments = {"duration": duration, "notifications": notifications}
    options = {option: value for option, value in arguments.items() if value is not None}
    return act_on_any_user(services.mute, caller, name, **options)


@changes_person("DELETE /users/{name}/mute", user_with_relation(), errors=[400])
def unmute(caller: SignedIn, name: str) -> Json:
    """Unmute a user."""
    return act_on_any_user(services.unmute, caller, name)


@changes_person(
    "POST /users/{name}/note",
    user_with_relation(note="met in Oslo"),
    scope="write",
    body=serializers.NoteBody,
    request_example={"note": "met in Oslo"},
)
def write_note(caller: SignedIn, name: str, note: str) -> Json:
    """Write a note about a user.

    `name` is an id or a username. Only you can read the note, in the user's `relation`.
    """
    return act_on_any_user(services.write_note, caller, name, note=note)


@changes_person("DELETE /users/me/followers/{name}", user_with_relation(), errors=[400])
def remove_follower(caller: SignedIn, name: str) -> Json:
    """Remove a follower.

    `name` is an id or a username. The user is not notified, and may follow you again.
    """
    return act_on_user(services.remove_follower, caller, name, with_suspended=True)


@changes_person(
    "POST /users/me/follow-requests/{name}",
    user_with_relation(followed_by=True),
    id="accept_follow_request",
    errors=[400],
)
def accept_request(caller: SignedIn, name: str) -> Json:
    """Accept a request to follow me.

    `name` is an id or a username. The response is a 404 if the user has not asked to follow you.
    """
    return act_on_user(services.accept_request, caller, name)


@changes_person(
    "DELETE /users/me/follow-requests/{name}",
    user_with_relation(),
    id="refuse_follow_request",
    errors=[400],
)
def refuse_request(caller: SignedIn, name: str) -> Json:
    """Refuse a request to follow me.

    `name` is an id or a username. The user may ask again.
    """
    return act_on_user(services.refuse_request, caller, name, with_suspended=True)


@lists_people(
    "GET /users/me/blocks", user_with_relation(blocking=True), query=serializers.OwnPeopleQuery
)
def list_blocks(
    caller: SignedIn,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    with_suspended: bool = False,
) -> Json:
    """List the users I block.

    The most recent comes first. Only you can read the list.
    """
    return _list_people(selectors.list_blocked, caller, cursor, limit, with_suspended)


@lists_people(
    "GET /users/me/mutes", user_with_relation(muting=True), query=serializers.OwnPeopleQuery
)
def list_mutes(
    caller: SignedIn,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    with_suspended: bool = False,
) -> Json:
    """List the users I mute.

    The most recent comes first. Only you can read the list.
    """
    return _list_people(selectors.list_muted, caller, cursor, limit, with_suspended)


@lists_people(
    "GET /users/me/follow-requests",
    user_with_relation(requested_by=True),
    query=serializers.OwnPeopleQuery,
)
def list_follow_requests(
    caller: SignedIn,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    with_suspended: bool = False,
) -> Json:
    """List the users who ask to follow me.

    The most recent comes first. Only you can read the list.
    """
    return _list_people(selectors.list_requesters, caller, cursor, limit, with_suspended)


def _list_people(
    find: Callable[..., Page[selectors.Person]],
    caller: SignedIn,
    cursor: str | None,
    limit: int,
    with_suspended: bool,
) -> Json:
    before_id = read_cursor(cursor)
    return serialize_people(
        find(caller.viewer_id, cursor=before_id, limit=limit, with_suspended=with_suspended)
    )
