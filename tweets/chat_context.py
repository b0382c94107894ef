"""Adds the other messages of its chat to a direct message's context.

Apps open a chat by the context of its last message, and have no other call for its messages.
"""

from collections.abc import Iterable, Sequence
from functools import partial
from itertools import chain

import orjson

from hydration.shapes import Json
from tweets.pages import read_page
from tweets.selectors import chats

# This many tweets of the real thread on each side stay, however many newer messages there are.
_MIN_THREAD_TWEETS = 20


def add_messages(
    message: Json,
    ancestors: Sequence[Json],
    descendants: Sequence[Json],
    *,
    viewer_id: int,
    limit: int,
) -> tuple[list[Json], list[Json]]:
    """Returns the tweets before and after the message, each with the most important first.

    The caller cuts the lists to its limits. They lack the messages that a chat had when the viewer
    hid it, because apps call that deleting. Otherwise the viewer sees what the chat's page shows,
    with the muted words of threads applied.
    """
    id, chat_id = int(message["id"]), _chat_id_of(message)
    chat_ids = set(map(_chat_id_of, [message, *ancestors, *descendants]))
    hidden_up_to = chats.find_hidden_positions(chat_ids, viewer_id)

    def drop_hidden(tweets: Iterable[Json]) -> list[Json]:
        return [
            tweet for tweet in tweets if int(tweet["id"]) > hidden_up_to.get(_chat_id_of(tweet), 0)
        ]

    find = partial(chats.tweets_of, chat_id)
    read = partial(read_page, find, viewer_id=viewer_id, is_chat=True, context="threads")
    lowest_id = hidden_up_to.get(chat_id, 0)
    earlier = read(cursor=str(id), since=str(lowest_id), limit=limit)
    later = read(since=str(max(id, lowest_id)), limit=limit)
    return (
        _merge(drop_hidden(reversed(ancestors)), earlier.items),
        _merge(drop_hidden(descendants), later.items),
    )


def _chat_id_of(tweet: Json) -> int:
    return int(tweet.get("conversation_id") or 0)


def _merge(thread: Sequence[Json], messages: Iterable[bytes]) -> list[Json]:
    """Returns the thread's nearest tweets, then the newest messages, then the thread's others."""
    tweets = chain(thread[:_MIN_THREAD_TWEETS], map(orjson.loads, messages), thread)
    return list({tweet["id"]: tweet for tweet in tweets}.values())
