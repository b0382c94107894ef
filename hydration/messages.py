"""Recognizes messages, which pages show in chats instead of feeds and profiles."""

import orjson

from grpc_services.clients.tweets import MENTIONED
from hydration.assembly import HydratedTweet
from hydration.shapes import Json

_QUOTED = orjson.dumps(MENTIONED)


def is_in_chat(tweet: Json) -> bool:
    """Agrees with `tweets.selectors.chats.members_of`: a tweet for its author alone has no chat."""
    if tweet.get("visibility") != MENTIONED:
        return False
    mentions = tweet["entities"]["mentions"]
    readers = {tweet["parent_user_id"], *(one["user_id"] for one in mentions)}
    return bool(readers - {None, tweet["user_id"]})


def is_message(tweet: HydratedTweet) -> bool:
    """As `is_in_chat`. Most tweets need no parsing."""
    return _QUOTED in tweet.json and is_in_chat(orjson.loads(tweet.json))
