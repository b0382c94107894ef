"""Prepares chats and their messages for the templates."""

from collections.abc import Collection, Sequence
from datetime import timedelta
from itertools import pairwise
from zlib import crc32

import orjson

from common.times import parse_time
from hydration.shapes import Json

# After such a pause, the next message shows its time. chat_log.js has the same.
_PAUSE = timedelta(minutes=15)
_TEXT = ("content", "content_warning", "sensitive", "media", "poll", "quoted", "linked", "filtered")


def present_row(chat: Json) -> Json:
    """A chat of the list. `num_gone` counts its members who are suspended or deleted."""
    last = chat["last_tweet"]
    num_gone = len(last["recipient_ids"]) - len(chat["users"])
    return chat | {"last_tweet": without_names(last), "num_gone": num_gone}


def present_chat(chat: Json) -> Json:
    """An open chat, with its members divided by whether the visitor can write to them."""
    users, unreachable_ids = chat["users"], chat["unreachable_ids"]
    member_ids = sorted({*(user["id"] for user in users), *unreachable_ids})
    return chat | {
        "member_ids": member_ids,
        "num_gone": len(member_ids) - len(users),
        "reachable": [user for user in users if user["id"] not in unreachable_ids],
        "unreachable": [user for user in users if user["id"] in unreachable_ids],
    }


def present_messages(
    chat: Json, tweets: Sequence[Json], *, viewer_id: str, revealed_ids: Collection[str]
) -> list[Json]:
    """The messages of a page, oldest first.

    The media of somebody whom the visitor doesn't follow are withheld, unless the message is among
    `revealed_ids`. The page then has no URL of them, so no browser loads them.
    """
    trusted_ids = {viewer_id, *chat["followed_ids"]}
    shown_ids = {tweet["id"] for tweet in tweets}
    messages = []
    for tweet, before in reversed(list(pairwise([*tweets, None]))):
        assert tweet
        sent_at = parse_time(tweet["created_at"])
        is_later = not before or sent_at - parse_time(before["created_at"]) >= _PAUSE
        is_trusted = tweet["user_id"] in trusted_ids or tweet["id"] in revealed_ids
        text = [is_trusted, bool(chat["unreachable_ids"]), *map(tweet.get, _TEXT)]
        messages.append(
            {
                "tweet": without_names(tweet),
                "sent_at": sent_at,
                "is_own": tweet["user_id"] == viewer_id,
                "is_later": is_later,
                "is_joined": before and not is_later and before["user_id"] == tweet["user_id"],
                "is_trusted": is_trusted,
                "withheld": [] if is_trusted else _list_media(tweet),
                "links_parent": tweet["parent_id"] and tweet["parent_id"] not in shown_ids,
                "text_checksum": checksum(text),
            }
        )
    return messages


def checksum(*values: object) -> int:
    """Scripts replace a part of the page only if the checksum of its data has changed."""
    return crc32(orjson.dumps(values))


def _list_media(tweet: Json) -> list[Json]:
    return [*tweet["media"], *(tweet.get("quoted") or tweet.get("linked") or {}).get("media", ())]


def without_names(tweet: Json) -> Json:
    """Without the mentions that it begins with, unless they are all that it says.

    Only a message that was sent without `recipient_ids` has mentions.
    """
    content, cut = tweet["content"], 0
    for mention in tweet["entities"]["mentions"]:
        rest = content[mention["end"] :]
        if mention["start"] == cut and (rest[:1].isspace() or (not rest and tweet["media"])):
            cut = len(content) - len(rest.lstrip())
    entities = {
        kind: [
            one | {"start": one["start"] - cut, "end": one["end"] - cut}
            for one in found
            if one["start"] >= cut
        ]
        for kind, found in tweet["entities"].items()
    }
    return tweet | {"content": content[cut:], "entities": entities}
