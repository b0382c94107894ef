"""The default visibility of a new tweet."""

import orjson

from common.errors import Unavailable
from grpc_services.clients.tweets import FOLLOWERS, PUBLIC, Tweet, Visibility
from grpc_services.domain.constants import narrowest
from hydration.read import load_if_available
from hydration.visibility import People


def default_visibility(
    user_id: int, *, parent: Tweet | None = None, author: People | None = None
) -> Visibility:
    """Returns `followers` for a locked account, else `public`, but never wider than the parent.

    Pass `author` if the user's profile is already loaded. Raises `Unavailable` if the profile is
    not cached and the accounts service is down.
    """
    users = (author or load_if_available([user_id], viewer_id=user_id)).users
    if user_id not in users:
        raise Unavailable.of_backend(
            "accounts is down: name the tweet's visibility, or try again later"
        )
    json = users[user_id]  # None for an account that was just deleted
    visibility = PUBLIC if json and not orjson.loads(json)["locked"] else FOLLOWERS
    return narrowest(visibility, parent.visibility) if parent else visibility
