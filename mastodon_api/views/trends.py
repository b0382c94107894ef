"""Trending statuses. `tags.py` has the trending hashtags."""

from contextlib import suppress
from dataclasses import replace

from common.errors import Forbidden, Unauthenticated
from common.http.pagination import MAX_LIMIT
from common.http.throttling import client_address
from grpc_services.people import acting
from mastodon_api.endpoints import Call, endpoint, find_token
from mastodon_api.entities.statuses import Status
from mastodon_api.paging import STATUS_PAGE_SIZES, read_limit
from mastodon_api.presentation import serialize_tweets
from mastodon_api.sessions import AppSession, open_session
from tweets import operations as tweets


@endpoint("GET /api/v1/trends/statuses", scope=None)
def list_statuses(call: Call) -> list[Status]:
    """Lists the trending statuses.

    A request whose OAuth token is invalid or lacks `read:statuses` is treated as anonymous, instead
    of being refused.
    """
    address = client_address(call.request)
    session = _find_reader(call, address)
    with acting(token=session.access_token if session else None, address=address):
        return _read(replace(call, session=session))  # the copy shares `call.headers`


def _find_reader(call: Call, address: str) -> AppSession | None:
    if token := find_token(call.request, call.params):
        with suppress(Unauthenticated, Forbidden):
            session = open_session(token, address=address)
            session.check_scope("read:statuses")
            return session
    return None


def _read(call: Call) -> list[Status]:
    """Returns a page of trending statuses, and sets the `Link` header.

    It always reads from the top, because `offset` counts only the statuses that the viewer sees,
    and so cannot be used as a cursor.
    """
    offset, limit = call.params.number("offset") or 0, read_limit(call, STATUS_PAGE_SIZES)
    end = offset + limit
    page = tweets.list_trending_tweets(limit=min(end, MAX_LIMIT))
    if page["next"]:
        url = f"{call.site}{call.request.path}?limit={limit}&offset={end}"
        call.headers["Link"] = f'<{url}>; rel="next"'
    return serialize_tweets(call, page["tweets"][offset:])
