"""Applies the recipient rules of `grpc_services.domain.recipients` to database rows and queries."""

from django.db.models import Q

from common.database.queries import Param
from grpc_services.clients.tweets import MENTIONED
from grpc_services.domain.recipients import find_chat_id, find_recipients
from tweets.models import Tweet
from tweets.text.entities import load_mentions

# `chat_of` reads these columns of a direct message.
CHAT_COLUMNS = (
    "visibility",
    "user_id",
    "parent_user_id",
    "mentions",
    "recipients",
    "is_quote_requested",
)


def recipients_of(tweet: Tweet) -> tuple[int, ...]:
    return find_recipients(
        author_id=tweet.user_id,
        addressed_ids=tweet.addressed_ids,
        mentioned_ids=(mention.user_id for mention in load_mentions(tweet.mentions)),
        parent_user_id=tweet.parent_user_id,
        asked_user_id=tweet.quote_user_id if tweet.is_quote_requested else None,
    )


def chat_of(tweet: Tweet) -> int | None:
    if tweet.visibility != MENTIONED:
        return None
    return find_chat_id(tweet.user_id, recipients_of(tweet))


def names_user(user_id: int) -> Q:
    """Matches tweets or versions that store the user as a recipient or a mention.

    This can miss one recipient: the parent's author, if the tweet does not store its recipients.
    """
    return _contains_markers(**json_markers(user_id))


def involves_user(user_id: int | None) -> Q:
    """Matches tweets of which the user is the author or a recipient."""
    if user_id is None:
        return Q(pk__in=[])
    return Q(user_id=user_id) | Q(parent_user_id=user_id) | names_user(user_id)


def addresses_viewer() -> Q:
    """Matches tweets that are addressed to the viewer.

    The SQL parameters are `viewer_id` and the keys that `json_markers` returns.
    """
    return Q(parent_user_id=Param("viewer_id")) | _contains_markers(
        Param("recipient"), Param("mention")
    )


def json_markers(user_id: int) -> dict[str, str]:
    """Returns the substrings that identify the user in the stored JSON."""
    return {"recipient": f'"{user_id}"', "mention": f'"user_id":"{user_id}"'}


def _contains_markers(recipient: str | Param, mention: str | Param) -> Q:
    return Q(recipients__contains=recipient) | Q(mentions__contains=mention)
