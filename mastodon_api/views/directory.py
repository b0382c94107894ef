"""The directory, which only the members of a members-only site get."""

from django.conf import settings

from accounts import operations as accounts
from common.http.throttling import client_address
from grpc_services.people import acting
from mastodon_api.endpoints import Call, endpoint, find_token
from mastodon_api.entities.accounts import Account, serialize_account
from mastodon_api.paging import OTHER_PAGE_SIZES, read_limit
from mastodon_api.sessions import open_session


# It declares no scope, because everybody else gets an empty list, whatever token they send.
@endpoint("GET /api/v1/directory", scope=None)
def list_directory(call: Call) -> list[Account]:
    token = find_token(call.request, call.params) if settings.MEMBERS_ONLY else None
    address = client_address(call.request)
    session = open_session(token, address=address) if token else None
    if session is None or session.user_id is None:
        return []
    session.check_scope("read:accounts")
    with acting(token=session.access_token, address=address):
        users = accounts.list_directory_in_order(
            order=call.params.text("order") or "active",
            offset=call.params.number("offset") or 0,
            limit=read_limit(call, OTHER_PAGE_SIZES),
        )["users"]
    return [serialize_account(user, call.site) for user in users]
