"""Reading other accounts."""

from typing import TypedDict

from accounts import operations as accounts
from common.errors import no_such
from common.http.pagination import MAX_LIMIT
from federation import operations as federation
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import Account, serialize_account
from mastodon_api.names import find_username, require_account_id
from mastodon_api.paging import OTHER_PAGE_SIZES, read_accounts, read_limit
from mastodon_api.presentation import serialize_accounts
from operations.json_types import User


class Suggestion(TypedDict):
    source: str
    sources: list[str]
    account: Account


@endpoint("GET /api/v1/accounts/<id:id>", scope="read:accounts")
def get(call: Call, id: str) -> Account:
    return serialize_accounts([accounts.get_user(require_account_id(id))["user"]], call.site)[0]


@endpoint("GET /api/v1/accounts/lookup", scope="read:accounts")
def look_up(call: Call) -> Account:
    handle = call.params.required("acct").strip()
    if (name := federation.find_remote_query(handle) or find_username(handle, call.site)) is None:
        raise no_such("user")
    return serialize_accounts([accounts.get_user(name)["user"]], call.site)[0]


@endpoint("GET /api/v1/accounts", scope="read:accounts")
def get_several(call: Call) -> list[Account]:
    return serialize_accounts(look_up_profiles(call, "id"), call.site)


@endpoint("GET /api/v1/accounts/<id:id>/followers", scope="read:accounts")
def list_followers(call: Call, id: str) -> list[Account]:
    return read_accounts(call, accounts.list_followers_of, name=require_account_id(id))


@endpoint("GET /api/v1/accounts/<id:id>/following", scope="read:accounts")
def list_following(call: Call, id: str) -> list[Account]:
    return read_accounts(call, accounts.list_following_of, name=require_account_id(id))


@endpoint("GET /api/v1/suggestions", scope="read:accounts")
def suggest_v1(call: Call) -> list[Account]:
    return [suggestion["account"] for suggestion in suggest(call)]


@endpoint("GET /api/v2/suggestions", scope="read:accounts")
def suggest(call: Call) -> list[Suggestion]:
    offset = call.params.number("offset") or 0
    suggestions = accounts.suggest(
        limit=min(offset + read_limit(call, OTHER_PAGE_SIZES), MAX_LIMIT)
    )["suggestions"]
    return [
        {
            "source": "global",
            "sources": ["friends_of_friends" if suggestion["num_friends"] else "most_followed"],
            "account": serialize_account(suggestion["user"], call.site),
        }
        for suggestion in suggestions[offset:]
    ]


@endpoint("DELETE /api/v1/suggestions/<id:id>", scope="write:accounts")
def dismiss_suggestion(call: Call, id: str) -> None:
    accounts.dismiss_suggestion(require_account_id(id))


def look_up_profiles(call: Call, name: str) -> list[User]:
    """Returns the users whose ids are in the parameter `name`, if the viewer may see them."""
    ids = [id for id in call.params.ids(name) if id != "0"]
    if len(ids) > MAX_LIMIT:
        raise call.params.error(name, f"must have at most {MAX_LIMIT} items")
    return accounts.look_up_profiles(ids)["users"]
