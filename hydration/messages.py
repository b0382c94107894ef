"""Recognizes direct messages, which pages show in chats instead of feeds and profiles."""

from hydration.assembly import HydratedTweet
from operations.json_types import Tweet

# This cannot match inside a JSON string, whose quotation marks are escaped, or in a quoted tweet,
# because nobody can quote a direct message.
_CHAT_MARKER = b',"conversation_id":"'


def is_in_chat(tweet: Tweet) -> bool:
    """Returns whether the tweet is in a chat. A direct message without recipients is not."""
    return bool(tweet.get("conversation_id"))


def is_message(tweet: HydratedTweet) -> bool:
    """Works like `is_in_chat`, without parsing the JSON."""
    return _CHAT_MARKER in tweet.json
