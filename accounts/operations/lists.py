"""Operations on lists of people. The timeline of a list comes from the feed service."""

from collections.abc import Sequence

from accounts import selectors, serializers, services
from accounts.examples import user_with_relation
from accounts.models import PeopleList
from accounts.operations.shared import act_on_user, changes_person, lists_people
from accounts.presentation import serialize_people
from common.http.pagination import DEFAULT_LIMIT, format_cursor, read_cursor
from common.idempotency import key_header
from common.ids import parse_id, require_id
from hydration.fields import example
from hydration.shapes import Json
from operations.declaring import SignedIn, operation

_LIST_EXAMPLE = example(serializers.LIST)


@operation(
    "GET /users/me/lists",
    tag="people",
    scope="read",
    query=serializers.ListsQuery,
    response=serializers.ListsAnswer,
    response_example={"lists": [_LIST_EXAMPLE], "next": None},
)
def list_lists(
    caller: SignedIn,
    member_id: str | None = None,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
) -> Json:
    """My lists of people.

    The newest list comes first.
    """
    page = selectors.list_lists(
        caller.viewer_id,
        member_id=None if member_id is None else parse_id(member_id) or 0,
        cursor=read_cursor(cursor),
        limit=limit,
    )
    return {"lists": _serialize_lists(page.items), "next": format_cursor(page.next)}


@operation(
    "POST /users/me/lists",
    tag="people",
    scope="write",
    body=serializers.ListBody,
    headers=[
        key_header(
            "A request repeated with the same key answers with the same list, as long as that"
            " exists."
        )
    ],
    response=serializers.ListAnswer,
    errors=[409],
    request_example={"name": _LIST_EXAMPLE["name"]},
    response_example={"list": _LIST_EXAMPLE},
)
def create_list(
    caller: SignedIn, name: str, idempotency_key: str | None = None, exclusive: bool = False
) -> Json:
    """Make a list of people.

    Only you can see the list. You can have up to 50 lists.
    """
    return _list_response(
        services.create_list(
            user_id=caller.viewer_id, name=name, exclusive=exclusive, key=idempotency_key
        )
    )


@operation(
    "GET /lists/{list_id}",
    tag="people",
    scope="read",
    response=serializers.ListAnswer,
    response_example={"list": _LIST_EXAMPLE},
)
def get_list(caller: SignedIn, list_id: str) -> Json:
    """One of my lists."""
    return _list_response(selectors.get_list(require_id(list_id, "list"), user_id=caller.viewer_id))


@operation(
    "PATCH /lists/{list_id}",
    tag="people",
    scope="write",
    body=serializers.ListChangesBody,
    response=serializers.ListAnswer,
    errors=[409],
    request_example={"name": _LIST_EXAMPLE["name"]},
    response_example={"list": _LIST_EXAMPLE},
)
def rename_list(
    caller: SignedIn, list_id: str, name: str | None = None, exclusive: bool | None = None
) -> Json:
    """Change a list."""
    id = require_id(list_id, "list")
    return _list_response(
        services.update_list(user_id=caller.viewer_id, list_id=id, name=name, exclusive=exclusive)
    )


@operation("DELETE /lists/{list_id}", tag="people", scope="write")
def delete_list(caller: SignedIn, list_id: str) -> None:
    """Delete a list."""
    services.delete_list(user_id=caller.viewer_id, list_id=require_id(list_id, "list"))


@lists_people("GET /lists/{list_id}/members", user_with_relation(), query=serializers.MembersQuery)
def list_members(
    caller: SignedIn,
    list_id: str,
    among: str | None = None,
    cursor: str | None = None,
    limit: int = DEFAULT_LIMIT,
    with_suspended: bool = False,
) -> Json:
    """The people on a list.

    The most recently added member comes first.
    """
    page = selectors.list_members(
        require_id(list_id, "list"),
        user_id=caller.viewer_id,
        among=None if among is None else [parse_id(id) or 0 for id in among.split(",")],
        cursor=read_cursor(cursor),
        limit=limit,
        with_suspended=with_suspended,
    )
    return serialize_people(page)


@changes_person(
    "POST /lists/{list_id}/members/{name}", user_with_relation(), scope="write", errors=[403, 422]
)
def add_member(caller: SignedIn, list_id: str, name: str) -> Json:
    """Add a user to a list.

    `name` is an id or a username. You need not follow the user, who is not notified. A list can
    have up to 500 members. A block removes both users from each other's lists.
    """
    return act_on_user(services.add_member, caller, name, list_id=require_id(list_id, "list"))


@changes_person("DELETE /lists/{list_id}/members/{name}", user_with_relation(), scope="write")
def remove_member(caller: SignedIn, list_id: str, name: str) -> Json:
    """Take a user off a list.

    The request also succeeds if the user is not on the list.
    """
    id = require_id(list_id, "list")
    return act_on_user(services.remove_member, caller, name, with_suspended=True, list_id=id)


def _list_response(row: PeopleList) -> Json:
    return {"list": _serialize_lists([row])[0]}


def _serialize_lists(rows: Sequence[PeopleList]) -> list[Json]:
    member_counts = selectors.count_members([row.id for row in rows])
    return [
        {
            "id": str(row.id),
            "name": row.name,
            "exclusive": row.exclusive,
            "num_members": member_counts.get(row.id, 0),
        }
        for row in rows
    ]
