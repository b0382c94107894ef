"""The recipients of a tweet: the users whom it addresses. They may read it at any visibility.

A direct message stores them, so its text never changes who reads it. For other tweets, and for
messages that were posted without `recipient_ids`, they are derived from the stored mentions and the
parent's author.
"""

from collections.abc import Iterable

import orjson

from common.chat_ids import chat_id_of


def find_recipients(
    *,
    author_id: int,
    addressed_ids: Iterable[int] | None,
    mentioned_ids: Iterable[int],
    parent_user_id: int | None,
    asked_user_id: int | None = None,
) -> tuple[int, ...]:
    """Returns the recipients in ascending order, without the author.

    `addressed_ids` are the stored recipients, if any. `asked_user_id` is a member whom a remote
    post for followers has asked for their consent to its quote.
    """
    derived_ids = {*mentioned_ids, parent_user_id or author_id, asked_user_id or author_id}
    ids = derived_ids if addressed_ids is None else addressed_ids
    return tuple(sorted(id for id in ids if id != author_id))


def find_chat_id(author_id: int, recipient_ids: tuple[int, ...]) -> int | None:
    """Returns the chat of a direct message, or None if the message has no recipients."""
    return chat_id_of([author_id, *recipient_ids]) if recipient_ids else None


def dump(ids: Iterable[int]) -> str:
    """Serializes the stored recipients for a row or a protobuf message."""
    return orjson.dumps(list(map(str, ids))).decode()


def load(stored: str | None) -> tuple[int, ...] | None:
    return tuple(map(int, orjson.loads(stored))) if stored else None
