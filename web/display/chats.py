"""Prepares chats and their direct messages for the templates."""

from collections.abc import Collection, Mapping, Sequence
from datetime import timedelta
from itertools import pairwise
from typing import Any, cast
from zlib import crc32

import orjson
from django.utils.translation import gettext as _

from common.fediverse.handles import shorten_host
from common.times import parse_time
from hydration.shapes import Json
from operations.json_types import Attachment, Chat, Entities, Tweet
from web.display.page_tweets import PageTweet

# After a pause of this length, the next message shows its time. chat_log.js has the same value.
_TIMESTAMP_GAP = timedelta(minutes=15)
_MAX_NAMED_HOSTS = 3
_CONTENT_FIELDS = (
    "content",
    "content_warning",
    "sensitive",
    "media",
    "poll",
    "quoted",
    "linked",
    "filtered",
)


def present_row(chat: Chat) -> Json:
    """Prepares a chat for the list. `num_gone` counts its suspended and deleted members."""
    last_tweet = chat["last_tweet"]
    assert last_tweet  # the list leaves out empty chats
    num_gone = len(last_tweet["recipient_ids"]) - len(chat["users"])
    return chat | {
        "last_tweet": strip_leading_mentions(last_tweet),
        "num_gone": num_gone,
        "hosts": _name_hosts(chat),
    }


def present_chat(chat: Chat) -> Json:
    """Prepares the open chat. Divides its members by whether the visitor can write to them."""
    users, unreachable_ids = chat["users"], chat["unreachable_ids"]
    member_ids = list_member_ids(chat)
    return chat | {
        "member_ids": member_ids,
        "num_gone": len(member_ids) - len(users),
        "hosts": _name_hosts(chat),
        "reachable": [user for user in users if user["id"] not in unreachable_ids],
        "unreachable": [user for user in users if user["id"] in unreachable_ids],
    }


def list_member_ids(chat: Chat) -> list[str]:
    """Returns the ids of the other members, including the suspended and deleted ones."""
    return sorted({*(user["id"] for user in chat["users"]), *chat["unreachable_ids"]})


def _name_hosts(chat: Chat) -> str:
    """Lists the servers of the chat's remote members, whose handles may not fit on the screen."""
    hosts = sorted({user["username"].partition("@")[2] for user in chat["users"]} - {""})
    names = ", ".join(map(shorten_host, hosts[:_MAX_NAMED_HOSTS]))
    if len(hosts) <= _MAX_NAMED_HOSTS:
        return names
    # Translators: The value lists servers, such as "one.example, two.example".
    return _("%(hosts)s and others") % {"hosts": names}


def present_messages(
    chat: Chat, tweets: Sequence[Tweet], *, viewer_id: str, revealed_ids: Collection[str]
) -> list[Json]:
    """Returns the messages of a page, oldest first.

    Attachments from a sender whom the visitor doesn't follow are withheld, unless the message is in
    `revealed_ids`. The page does not contain their URLs, so the browser cannot load them.
    """
    trusted_ids = {viewer_id, *chat["followed_ids"]}
    shown_ids = {tweet["id"] for tweet in tweets}
    messages = []
    for tweet, previous in reversed(list(pairwise([*tweets, None]))):
        assert tweet
        sent_at = parse_time(tweet["created_at"])
        is_after_pause = (
            not previous or sent_at - parse_time(previous["created_at"]) >= _TIMESTAMP_GAP
        )
        is_trusted = tweet["user_id"] in trusted_ids or tweet["id"] in revealed_ids
        content_values = [
            is_trusted,
            bool(chat["unreachable_ids"]),
            *map(tweet.get, _CONTENT_FIELDS),
        ]
        messages.append(
            {
                "tweet": strip_leading_mentions(tweet),
                "sent_at": sent_at,
                "is_own": tweet["user_id"] == viewer_id,
                "is_later": is_after_pause,
                "is_joined": previous
                and not is_after_pause
                and previous["user_id"] == tweet["user_id"],
                "is_trusted": is_trusted,
                "withheld": [] if is_trusted else _list_media(tweet),
                "links_parent": tweet["parent_id"] and tweet["parent_id"] not in shown_ids,
                "text_checksum": checksum(content_values),
            }
        )
    return messages


def checksum(*values: object) -> int:
    """Returns a checksum of an element's data. Scripts replace the element when it changes."""
    return crc32(orjson.dumps(values))


def _list_media(tweet: Tweet) -> list[Attachment]:
    embedded = tweet.get("quoted") or cast(PageTweet, tweet).get("linked")
    return tweet["media"] + (embedded["media"] if embedded else [])


def strip_leading_mentions(tweet: Tweet) -> Tweet:
    """Returns the tweet without its leading mentions, unless it has nothing else.

    Only a message that was sent without `recipient_ids` has mentions.
    """
    content, offset = tweet["content"], 0
    for mention in tweet["entities"]["mentions"]:
        rest = content[mention["end"] :]
        if mention["start"] == offset and (rest[:1].isspace() or (not rest and tweet["media"])):
            offset = len(content) - len(rest.lstrip())
    old_entities: Mapping[str, Any] = tweet["entities"]
    entities = {
        kind: [
            entity | {"start": entity["start"] - offset, "end": entity["end"] - offset}
            for entity in entities_of_kind
            if entity["start"] >= offset
        ]
        for kind, entities_of_kind in old_entities.items()
    }
    return tweet | {"content": content[offset:], "entities": cast(Entities, entities)}
