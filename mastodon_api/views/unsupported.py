"""Features of Mastodon that this server lacks. Their lists are empty, and their writes fail.

All other endpoints that it lacks respond with 404, which apps interpret as "not offered".
"""

from functools import partial
from typing import TypedDict

from common.errors import Invalid
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import EmptyList

# Maps each path to the scope that it needs. None means that it is public.
_EMPTY_LISTS = {
    "v1/custom_emojis": None,
    "v1/trends/links": None,
    "v1/instance/peers": None,
    "v1/accounts/<id:id>/endorsements": None,
    "v1/endorsements": "read:accounts",
    "v2/filters/<id:id>/statuses": "read:filters",
}
_REFUSED_WRITES = {
    **dict.fromkeys(
        (
            f"{method} /api/v1/announcements/<id:id>/reactions/<str:name>"
            for method in ("PUT", "DELETE")
        ),
        ("write:favourites", "announcements have no reactions"),
    ),
    "POST /api/v1/accounts/<id:id>/endorse": (
        "write:accounts",
        "profiles feature no other accounts",
    ),
    "POST /api/v1/accounts/<id:id>/pin": ("write:accounts", "profiles feature no other accounts"),
    "POST /api/v2/filters/<id:id>/statuses": ("write:filters", "filters match words, not statuses"),
}


class FamiliarFollowers(TypedDict):
    id: str
    accounts: EmptyList


def list_nothing(needs_user: bool, call: Call, **path_arguments: str) -> EmptyList:
    if needs_user:
        call.require_user()
    return []


def refuse(reason: str, call: Call, **path_arguments: str) -> None:
    call.require_user()
    raise Invalid(f"this server does not offer that: {reason}")


for _path, _scope in _EMPTY_LISTS.items():
    endpoint(f"GET /api/{_path}", scope=_scope)(partial(list_nothing, _scope is not None))
for _route, (_write_scope, _reason) in _REFUSED_WRITES.items():
    endpoint(_route, scope=_write_scope)(partial(refuse, _reason))


@endpoint("GET /api/v1/accounts/familiar_followers", scope="read:follows")
def list_familiar_followers(call: Call) -> list[FamiliarFollowers]:
    call.require_user()
    return [{"id": id, "accounts": []} for id in call.params.ids("id")]
