"""Follows, blocks, mutes, notes and follow requests."""

from collections.abc import Callable
from functools import partial

from django.conf import settings

from accounts import operations as accounts
from common.errors import Invalid
from common.http.pagination import MAX_LIMIT
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import (
    Account,
    MutedAccount,
    Relationship,
    serialize_muted_account,
    serialize_relationship,
)
from mastodon_api.names import require_account_id
from mastodon_api.paging import OTHER_PAGE_SIZES, PageSizes, read_accounts, read_older_page
from mastodon_api.views.people import look_up_profiles
from operations.responses import UserResponse

_DOMAIN_PAGE_SIZES = PageSizes(MAX_LIMIT, MAX_LIMIT)
_ACTIONS: dict[str, tuple[Callable[[str], UserResponse], str]] = {
    "accounts/<id:id>/unfollow": (accounts.unfollow_user, "write:follows"),
    "accounts/<id:id>/remove_from_followers": (accounts.remove_follower, "write:follows"),
    "accounts/<id:id>/block": (accounts.block, "write:blocks"),
    "accounts/<id:id>/unblock": (accounts.unblock, "write:blocks"),
    "accounts/<id:id>/unmute": (accounts.unmute, "write:mutes"),
    "follow_requests/<id:id>/authorize": (accounts.accept_request, "write:follows"),
    "follow_requests/<id:id>/reject": (accounts.refuse_request, "write:follows"),
}


def change_relation(write: Callable[[str], UserResponse], call: Call, id: str) -> Relationship:
    return serialize_relationship(write(require_account_id(id))["user"])


for _path, (_write, _scope) in _ACTIONS.items():
    endpoint(f"POST /api/v1/{_path}", scope=_scope)(partial(change_relation, _write))


@endpoint("POST /api/v1/accounts/<id:id>/follow", scope="write:follows")
def follow(call: Call, id: str) -> Relationship:
    """Ignores `languages`. A repeated follow changes only the choices that it names."""
    notifies, shows_reposts = call.params.flag("notify"), call.params.flag("reblogs")
    relationship = change_relation(accounts.follow_user, call, id)
    if notifies in (None, relationship["notifying"]) and shows_reposts in (
        None,
        relationship["showing_reblogs"],
    ):
        return relationship
    change = partial(accounts.change_follow, notifies=notifies, shows_reposts=shows_reposts)
    return change_relation(change, call, id)


@endpoint("POST /api/v1/accounts/<id:id>/mute", scope="write:mutes")
def mute(call: Call, id: str) -> Relationship:
    duration, notifications = call.params.number("duration"), call.params.flag("notifications")
    return change_relation(
        partial(accounts.mute, duration=duration or None, notifications=notifications), call, id
    )


@endpoint("POST /api/v1/accounts/<id:id>/note", scope="write:accounts")
def write_note(call: Call, id: str) -> Relationship:
    return change_relation(
        partial(accounts.write_note, note=call.params.text("comment") or ""), call, id
    )


@endpoint("POST /api/v1/accounts/<id:id>/unpin", scope="write:accounts")
@endpoint("POST /api/v1/accounts/<id:id>/unendorse", scope="write:accounts")
def unendorse(call: Call, id: str) -> Relationship:
    """Returns the unchanged relationship, because this site does not have endorsements."""
    call.require_user()
    return change_relation(accounts.get_user, call, id)


@endpoint("GET /api/v1/accounts/relationships", scope="read:follows")
def get_relationships(call: Call) -> list[Relationship]:
    call.require_user()
    return list(map(serialize_relationship, look_up_profiles(call, "id")))


@endpoint("GET /api/v1/follow_requests", scope="read:follows")
def list_requests(call: Call) -> list[Account]:
    return read_accounts(call, accounts.list_follow_requests)


@endpoint("GET /api/v1/blocks", scope="read:blocks")
def list_blocks(call: Call) -> list[Account]:
    return read_accounts(call, accounts.list_blocks)


@endpoint("GET /api/v1/mutes", scope="read:mutes")
def list_mutes(call: Call) -> list[MutedAccount]:
    users = read_older_page(call, accounts.list_mutes, OTHER_PAGE_SIZES)["users"]
    return [serialize_muted_account(user, call.site) for user in users]


@endpoint("GET /api/v1/domain_blocks", scope="read:blocks")
def list_domain_blocks(call: Call) -> list[str]:
    call.require_user()
    if not settings.FEDERATES:
        return []
    return list(read_older_page(call, accounts.list_domain_blocks, _DOMAIN_PAGE_SIZES)["domains"])


@endpoint("POST /api/v1/domain_blocks", scope="write:blocks")
def block_domain(call: Call) -> None:
    accounts.block_domain(_read_domain(call))


@endpoint("DELETE /api/v1/domain_blocks", scope="write:blocks")
def unblock_domain(call: Call) -> None:
    accounts.unblock_domain(_read_domain(call))


def _read_domain(call: Call) -> str:
    call.require_user()
    if not settings.FEDERATES:
        raise Invalid("this server does not offer that: there are no other servers to block")
    return call.params.text("domain") or ""
