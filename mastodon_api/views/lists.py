"""Lists of people. The user's groups appear as further lists, which apps cannot change."""

from typing import Any, Literal, TypedDict

from accounts import operations as accounts
from common.errors import Invalid, NotFound
from common.http.pagination import MAX_LIMIT
from grpc_services.domain.constants import MAX_LISTS
from hydration.shapes import Json
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import Account
from mastodon_api.groups import find_group
from mastodon_api.names import require_account_id
from mastodon_api.paging import read_accounts
from mastodon_api.presentation import serialize_accounts
from mastodon_api.streams import list_all_members
from mastodon_api.views.people import look_up_profiles
from operations.json_types import GroupSummary


class PeopleList(TypedDict):
    id: str
    title: str
    replies_policy: Literal["followed"]
    exclusive: bool


@endpoint("GET /api/v1/lists", scope="read:lists")
def list_lists(call: Call) -> list[PeopleList]:
    lists, groups = accounts.list_lists(limit=MAX_LISTS)["lists"], accounts.list_own_groups()
    return [*map(_serialize_list, lists), *map(_serialize_group, groups["groups"])]


@endpoint("GET /api/v1/accounts/<id:id>/lists", scope="read:lists")
def list_lists_with(call: Call, id: str) -> list[PeopleList]:
    return list(
        map(_serialize_list, accounts.list_lists(require_account_id(id), limit=MAX_LISTS)["lists"])
    )


@endpoint("POST /api/v1/lists", scope="write:lists")
def create(call: Call) -> PeopleList:
    title, exclusive = call.params.required("title"), bool(call.params.flag("exclusive"))
    return _serialize_list(accounts.create_list(title, call.idempotency_key, exclusive)["list"])


@endpoint("GET /api/v1/lists/<id:id>", scope="read:lists")
def get(call: Call, id: str) -> PeopleList:
    if group := find_group(id):
        return _serialize_group(group)
    return _serialize_list(accounts.get_list(id)["list"])


@endpoint("PUT /api/v1/lists/<id:id>", scope="write:lists")
def update(call: Call, id: str) -> PeopleList:
    _refuse_group(id)
    title, exclusive = call.params.text("title"), call.params.flag("exclusive")
    return _serialize_list(accounts.rename_list(id, title, exclusive)["list"])


@endpoint("DELETE /api/v1/lists/<id:id>", scope="write:lists")
def delete(call: Call, id: str) -> None:
    _refuse_group(id)
    accounts.delete_list(id)


@endpoint("GET /api/v1/lists/<id:id>/accounts", scope="read:lists")
def list_members(call: Call, id: str) -> list[Account]:
    is_group = bool(find_group(id))
    read: Any = accounts.list_group_members if is_group else accounts.list_members
    if call.params.number("limit") != 0:
        return read_accounts(call, read, **{"group_id" if is_group else "list_id": id})
    return serialize_accounts(list_all_members(read, id), call.site)


@endpoint("POST /api/v1/lists/<id:id>/accounts", scope="write:lists")
def add_members(call: Call, id: str) -> None:
    """Adds users to a list.

    As on Mastodon, the viewer must follow them. If any of them is not followed, none is added.
    """
    _refuse_group(id)
    accounts.get_list(id)
    users = look_up_profiles(call, "account_ids")
    allowed = {call.viewer_id, *(user["id"] for user in users if user["relation"]["following"])}
    if not allowed.issuperset(member_ids := call.params.ids("account_ids")):
        raise NotFound("you do not follow this account")
    for member_id in member_ids:
        accounts.add_member(id, member_id)


@endpoint("DELETE /api/v1/lists/<id:id>/accounts", scope="write:lists")
def remove_members(call: Call, id: str) -> None:
    _refuse_group(id)
    member_ids = ",".join(map(require_account_id, call.params.ids("account_ids"))) or "1"
    for user in accounts.list_members(id, member_ids, limit=MAX_LIMIT, with_suspended=True)[
        "users"
    ]:
        accounts.remove_member(id, user["id"])


def _refuse_group(id: str) -> None:
    if find_group(id):
        raise Invalid("this list is a group, which you can change only on the site")


def _serialize_group(group: GroupSummary) -> PeopleList:
    """The title has the word with which a status goes to the group."""
    title = f"{group['name']} (!{group['slug']})"
    return _serialize_list({"id": group["id"], "name": title, "exclusive": False})


def _serialize_list(people_list: Json) -> PeopleList:
    """Serializes a list. Our lists show all replies, and `followed` is the closest policy."""
    return {
        "id": people_list["id"],
        "title": people_list["name"],
        "replies_policy": "followed",
        "exclusive": people_list["exclusive"],
    }
