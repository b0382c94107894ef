"""A user's received direct messages and muted chats, with their users, for an export."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from django.db.models import BigIntegerField, QuerySet, Value

from grpc_services.attributes import attributes_of
from grpc_services.clients import accounts
from grpc_services.clients.own_data import Row, serialize_attachment
from hydration.polls import NO_BALLOT, find_ballot, serialize_poll
from tweets.models import ChatMember, ChatMute, ChatTweet
from tweets.selectors.chats import find_newest_by_member
from tweets.selectors.readable import get_readable


def select_received(user_id: int) -> QuerySet[Any]:
    """Selects the direct messages that other users have sent to the user's chats.

    `serialize_received` later omits the messages that the user may not read.
    """
    chat_ids = ChatMember.objects.filter(user_id=user_id).values("chat_id")
    rows = ChatTweet.objects.filter(chat_id__in=chat_ids).exclude(user_id=user_id)
    return rows.annotate(reader_id=Value(user_id, BigIntegerField()))


def serialize_received(rows: Sequence[Any]) -> Iterator[Row]:
    """Yields an export row for each received direct message that the user may read.

    The rows omit `visibility`, so that the importer of any release cannot mistake them for the
    user's own tweets.
    """
    if not rows:
        return
    reader_id = rows[0].reader_id
    messages = get_readable([row.id for row in rows], viewer_id=reader_id)
    people = find_people(
        id for message in messages for id in (message.user_id, *message.recipient_ids)
    )
    for message in messages:
        ballot = find_ballot(message, reader_id) or NO_BALLOT
        yield {
            "id": str(message.id),
            "parent_id": message.parent_id and str(message.parent_id),
            "quote_of": message.quote_of and str(message.quote_of),
            "author": people[message.user_id],
            "recipients": [people[id] for id in message.recipient_ids],
            "content": message.content,
            **attributes_of(message),
            "created_at": message.created_at,
            "edited_at": message.edited_at,
            "media": [serialize_attachment(attachment) for attachment in message.media],
            "poll": message.poll and serialize_poll(message.poll, ballot),
        }


def serialize_muted_chats(mutes: Sequence[ChatMute]) -> Iterator[Row]:
    """Yields a row for each mute. A chat without messages has no `users`."""
    members = find_newest_by_member([mute.chat_id for mute in mutes])
    people = find_people(id for ids in members.values() for id in ids)
    for mute in mutes:
        others = [people[id] for id in members.get(mute.chat_id, ()) if id != mute.user_id]
        yield {"conversation_id": str(mute.chat_id), "users": others}


def find_people(user_ids: Iterable[int]) -> dict[int, Row]:
    """Returns a row for every id. The `username` of a suspended or deleted user is None."""
    ids = set(user_ids)
    names = {id: user.username for id, user in accounts.get_users(ids).items()}
    return {id: {"id": str(id), "username": names.get(id)} for id in ids}
