"""Translates Mastodon's paging parameters for operations, and their cursors to a `Link` header."""

from collections.abc import Callable, Mapping
from functools import lru_cache, partial
from typing import Any, NamedTuple, Protocol
from urllib.parse import quote, unquote

from django.utils.encoding import escape_uri_path

from common.ids import MAX_ID
from hydration.shapes import Json
from mastodon_api.endpoints import Call
from mastodon_api.entities.accounts import Account
from mastodon_api.entities.statuses import Status
from mastodon_api.ids import PLAIN_BOUNDS, STATUS_BOUNDS, BoundCodec
from mastodon_api.presentation import serialize_accounts, serialize_raw_tweets
from operations.responses import UserPage

_PARAMS_OMITTED_FROM_LINKS = ("max_id", "since_id", "min_id", "access_token")


class TweetListOperation(Protocol):
    def with_raw_items(self, key: str, /, **arguments: Any) -> Json: ...


class PageSizes(NamedTuple):
    default: int
    maximum: int


STATUS_PAGE_SIZES, OTHER_PAGE_SIZES = PageSizes(20, 40), PageSizes(40, 80)


def read_limit(call: Call, sizes: PageSizes) -> int:
    return min(call.params.number("limit") or sizes.default, sizes.maximum)


def read_statuses(call: Call, read: TweetListOperation, **arguments: Any) -> list[Status]:
    read_raw = partial(read.with_raw_items, "tweets")
    tweets = read_page(call, read_raw, STATUS_PAGE_SIZES, STATUS_BOUNDS, **arguments)["tweets"]
    return serialize_raw_tweets(call, tweets)


def read_accounts(call: Call, read: Callable[..., UserPage], **arguments: Any) -> list[Account]:
    users = read_older_page(call, read, OTHER_PAGE_SIZES, **arguments)["users"]
    return serialize_accounts(users, call.site)


def read_page[Page: Mapping[str, Any]](
    call: Call,
    read: Callable[..., Page],
    sizes: PageSizes,
    bounds: BoundCodec = PLAIN_BOUNDS,
    **arguments: Any,
) -> Page:
    """Returns a page of an operation that takes a `common.http.pagination.BoundedQuery`."""
    # `since` defaults to 0, because an operation returns the cursor of the newer page only if it
    # gets a lower bound.
    since, after = _read_bound(call, "since_id", bounds), _read_bound(call, "min_id", bounds)
    lower_bounds = {"since": str(since or 0), "after": None if after is None else str(after)}
    return read_older_page(call, read, sizes, bounds, **lower_bounds, **arguments)


def read_older_page[Page: Mapping[str, Any]](
    call: Call,
    read: Callable[..., Page],
    sizes: PageSizes,
    bounds: BoundCodec = PLAIN_BOUNDS,
    **arguments: Any,
) -> Page:
    """Returns the page below `max_id`, and sets the `Link` header.

    The operation takes a `common.http.pagination.PageQuery`.
    """
    max_id = _read_bound(call, "max_id", bounds)
    cursor = None if max_id in (None, MAX_ID) else str(max_id or 1)
    page = read(cursor=cursor, limit=read_limit(call, sizes), **arguments)
    links = {("next", "max_id"): page["next"], ("prev", "min_id"): page.get("previous")}
    if any(links.values()):
        url = _link_prefix(call)
        call.headers["Link"] = ", ".join(
            f'<{url}{name}={bounds.encode(bound)}>; rel="{relation}"'
            for (relation, name), bound in links.items()
            if bound
        )
    return page


def _read_bound(call: Call, name: str, bounds: BoundCodec) -> int | None:
    """Reads a paging parameter, and converts it to an operation's cursor.

    `Params` caps larger numbers at `MAX_ID`. That value is not converted, so that it remains
    greater than every id.
    """
    number = call.params.number(name)
    return number if number is None or number == MAX_ID else bounds.decode(number)


def _link_prefix(call: Call) -> str:
    """Returns the request's URL without its bounds, ready for one more parameter."""
    pairs = call.request.META.get("QUERY_STRING", "").split("&")
    query = "".join(
        f"{pair}&" for pair in pairs if pair and _name_of(pair) not in _PARAMS_OMITTED_FROM_LINKS
    )
    return call.site + _escape(call.request.path, query)


@lru_cache(64)  # apps repeat a few URLs
def _escape(path: str, query: str) -> str:
    query = quote(query, safe="%&=+", encoding="latin-1")  # WSGI decoded the bytes as Latin-1
    return f"{escape_uri_path(path)}?{query}"


def _name_of(pair: str) -> str:
    return unquote(pair.partition("=")[0]).partition("[")[0]
