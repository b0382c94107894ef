"""Looks up users and tweets for a page, in batches of 100."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import batched

from accounts import operations as accounts
from common.errors import TooMany, Unauthenticated, Unavailable
from common.fediverse.handles import find_handles, normalize_handle
from common.http.pagination import DEFAULT_LIMIT, MAX_LIMIT
from common.text.length import MAX_CHARACTERS
from federation import operations as federation
from grpc_services.domain.constants import MAX_RECIPIENTS, USERNAME_PATTERN
from operations.json_types import Author, OwnGroup, Tweet, User
from operations.responses import index_by_name
from tweets import operations as tweets


def find_users(ids: Iterable[str]) -> dict[str, Author]:
    """Returns the users by id.

    If the accounts service fails, the result is empty, because pages can render without the users.
    """
    try:
        responses = [accounts.look_up_users(ids=batch) for batch in _comma_separated_batches(ids)]
    except Unavailable, TooMany, Unauthenticated:
        return {}
    return {user["id"]: user for response in responses for user in response["users"]}


def get_users_named(names: Collection[str]) -> dict[str, Author]:
    """Returns the users that the visitor may see, by lower-case username or normalized handle."""
    valid_names = (name for name in names if re.fullmatch(USERNAME_PATTERN, name))
    handles = filter(None, map(normalize_handle, names))
    responses = [
        accounts.look_up_users(usernames=batch) for batch in _comma_separated_batches(valid_names)
    ]
    responses += [
        accounts.look_up_users(handles=batch) for batch in _comma_separated_batches(handles)
    ]
    return {name: user for response in responses for name, user in index_by_name(response).items()}


def without_leavers(users: Iterable[User]) -> list[User]:
    return [user for user in users if not user.get("left")]


def search_recipients(query: str, *, limit: int = DEFAULT_LIMIT) -> list[User]:
    """Searches for people who have not left. A full page with leavers costs a second search."""
    users = accounts.search_people(query, limit=limit)["users"]
    if len(without_leavers(users)) < len(users) == limit:
        users = accounts.search_people(query, limit=MAX_LIMIT)["users"]
    return without_leavers(users)[:limit]


def fetch_remote_people(names: Sequence[str]) -> None:
    """Has the unknown remote people among the names fetched, which may take some seconds.

    It ignores failures, after which the handles are still unknown.
    """
    handles = list(filter(None, map(normalize_handle, names[:MAX_RECIPIENTS])))
    with suppress(Unavailable, TooMany):
        known_users = get_users_named(handles)
        if unknown_handles := [handle for handle in handles if handle not in known_users]:
            federation.look_up_handles(unknown_handles)


def fetch_mentioned(*texts: str) -> None:
    """Calls `fetch_remote_people` for the handles in the texts of tweets."""
    fetch_remote_people(find_handles(*(text for text in texts if len(text) <= MAX_CHARACTERS)))


def get_tweets(ids: Iterable[str]) -> list[Tweet]:
    """Returns the tweets that the visitor may see, in the order of `ids`."""
    return [
        tweet
        for batch in _comma_separated_batches(ids)
        for tweet in tweets.look_up_tweets(batch)["tweets"]
    ]


def _comma_separated_batches(items: Iterable[str]) -> Iterator[str]:
    return map(",".join, batched(items, MAX_LIMIT))


def find_own_groups() -> list[OwnGroup]:
    """Returns the visitor's groups, or none while the accounts service is down."""
    if not accounts.get_cached_site_profile().has_groups:
        return []
    try:
        return accounts.list_own_groups()["groups"]
    except Unavailable:
        return []
