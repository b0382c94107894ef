"""Recognizes messages, which pages show in chats instead of feeds and profiles."""

from hydration.assembly import HydratedTweet
from hydration.shapes import Json

# Within a string of JSON the quotation marks would be escaped, and nobody can quote a message.
_IN_CHAT = b',"conversation_id":"'


def is_in_chat(tweet: Json) -> bool:
    """A message for its author alone has no chat."""
    return bool(tweet.get("conversation_id"))


def is_message(tweet: HydratedTweet) -> bool:
    """As `is_in_chat`, without parsing."""
    return _IN_CHAT in tweet.json
