"""Looks up users and tweets for a page, in batches of 100."""

import re
from collections.abc import Iterable, Iterator

from accounts import operations as accounts
from common.batches import batched
from common.errors import TooMany, Unauthenticated, Unavailable
from common.http.pagination import MAX_LIMIT
from grpc_services.constants import USERNAME_PATTERN
from operations.json_types import Author, Tweet
from tweets import operations as tweets


def find_users(ids: Iterable[str]) -> dict[str, Author]:
    """Returns the users by id.

    If the accounts service fails, the result is empty, because pages can render without the users.
    """
    try:
        responses = [accounts.look_up_users(ids=batch) for batch in _comma_separated_batches(ids)]
    except (Unavailable, TooMany, Unauthenticated):
        return {}
    return {user["id"]: user for response in responses for user in response["users"]}


def get_users_named(names: Iterable[str]) -> dict[str, Author]:
    """Returns the users that the visitor may see, by lower-case username."""
    valid_names = (name for name in names if re.fullmatch(USERNAME_PATTERN, name))
    responses = [
        accounts.look_up_users(usernames=batch) for batch in _comma_separated_batches(valid_names)
    ]
    return {user["username"].lower(): user for response in responses for user in response["users"]}


def get_tweets(ids: Iterable[str]) -> list[Tweet]:
    """Returns the tweets that the visitor may see, in the order of `ids`."""
    return [
        tweet
        for batch in _comma_separated_batches(ids)
        for tweet in tweets.look_up_tweets(batch)["tweets"]
    ]


def _comma_separated_batches(items: Iterable[str]) -> Iterator[str]:
    return map(",".join, batched(items, MAX_LIMIT))
