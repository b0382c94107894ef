"""Likes, bookmarks, pins, muted threads and reposts."""

from collections.abc import Callable
from functools import partial
from typing import cast

from accounts import operations as accounts
from common.errors import Invalid
from grpc_services.domain.constants import FOLLOWERS, MENTIONED
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import OUR_VISIBILITIES
from mastodon_api.entities.statuses import Status
from mastodon_api.presentation import serialize_tweet
from operations.json_types import Author
from operations.responses import TweetResponse, UndoResponse
from tweets import operations as tweets

_MARKS: dict[str, tuple[Callable[[str], TweetResponse | UndoResponse], str]] = {
    "favourite": (tweets.like, "write:favourites"),
    "unfavourite": (tweets.unlike, "write:favourites"),
    "bookmark": (tweets.bookmark, "write:bookmarks"),
    "unbookmark": (tweets.remove_bookmark, "write:bookmarks"),
    "pin": (tweets.pin, "write:accounts"),
    "unpin": (tweets.unpin, "write:accounts"),
    "mute": (tweets.mute_thread, "write:mutes"),
    "unmute": (tweets.unmute_thread, "write:mutes"),
    "unreblog": (tweets.undo_repost, "write:statuses"),
}


def mark(write: Callable[[str], TweetResponse | UndoResponse], call: Call, id: str) -> Status:
    return serialize_tweet(call, write(id)["tweet"])


for _name, (_write, _scope) in _MARKS.items():
    endpoint(f"POST /api/v1/statuses/<status:id>/{_name}", scope=_scope)(partial(mark, _write))


@endpoint("POST /api/v1/statuses/<status:id>/reblog", scope="write:statuses")
def repost(call: Call, id: str) -> Status:
    """Reposts a status. A locked account's repost is private unless the app says otherwise."""
    user = accounts.get_account()["user"]
    visibility = call.params.option("visibility", OUR_VISIBILITIES)
    if visibility == MENTIONED:
        raise Invalid.of_field("visibility", "a boost cannot be direct")
    is_private = visibility == FOLLOWERS if visibility else user["locked"]
    response = tweets.repost(id, private=is_private)
    if (repost_id := response.get("repost_id")) is None:
        return serialize_tweet(call, response["tweet"])
    is_private = response.get("private", False)
    return serialize_tweet(
        call,
        response["tweet"]
        | {"entry_id": repost_id, "reposted_by": cast(Author, user), "private_repost": is_private},
    )
