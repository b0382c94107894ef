"""Chats as one member sees them.

Suspended and deleted members are omitted together with their messages, but blocked members are
still shown. A mute never takes a chat off the list. If it hides the member's notifications, their
messages do not make the chat unread.
"""

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

import orjson

from common.chat_ids import chat_id_of
from common.errors import Unavailable, no_such
from common.http.filtered_pages import Bounds, fill_page
from common.http.pagination import Page
from grpc_services.clients import accounts
from grpc_services.clients.contacts import get_contacts
from grpc_services.clients.tweets import ThreadMute
from hydration.read import hydrate_tweets, load_people
from hydration.shapes import Json
from hydration.visibility import People
from tweets import selectors
from tweets.models import ChatMember
from tweets.rules.addressing import find_undeliverable, find_unreachable
from tweets.selectors import chats

# Counting unread chats stops at this number.
MAX_UNREAD = 100
_MAX_BATCH_SIZE = 200  # chats in one query


class _Chat(NamedTuple):
    id: int
    users: Sequence[bytes]  # the JSON of the other members
    last_id: int  # the newest tweet by the viewer or a visible member, or 0
    is_listed: bool
    unread_id: int  # the newest tweet that makes the chat unread, or 0


def list_chats(viewer_id: int, *, bounds: Bounds, limit: int) -> Page[Json]:
    page = fill_page(
        lambda key, count: chats.list_memberships(viewer_id, before_id=key, limit=count),
        lambda rows: [chat if chat.is_listed else None for chat in _load_chats(rows, viewer_id)],
        bounds=bounds,
        limit=limit,
        max_rows=_MAX_BATCH_SIZE,
    )
    return Page(_serialize_chats(page.items, viewer_id), page.next, page.previous)


def get_chat(chat_id: int, *, viewer_id: int) -> Json:
    """Returns the JSON of one of the viewer's chats.

    Raises `NotFound` if the viewer is not a member, or if the chat has neither another visible
    member nor a visible message.
    """
    membership = chats.get_membership(chat_id, viewer_id)
    [chat] = _load_chats([membership], viewer_id)
    if not (chat.users or chat.last_id):
        raise no_such("conversation")
    return _add_contacts(chat, chats.find_members(membership) - {viewer_id}, viewer_id)


def find_chat(user_ids: Collection[int], *, viewer_id: int) -> Json:
    """Returns the viewer's chat with these other users, which need not have a message yet."""
    chat_id = chat_id_of([viewer_id, *user_ids])
    if membership := chats.find_membership(chat_id, viewer_id):
        [chat] = _load_chats([membership], viewer_id)
    else:
        people = load_people(user_ids, viewer_id=viewer_id)
        users = [
            people.json_of(id) for id in sorted(user_ids) if people.may_see(None, author_id=id)
        ]
        chat = _Chat(chat_id, users, last_id=0, is_listed=False, unread_id=0)
    return _add_contacts(chat, user_ids, viewer_id)


def count_unread(viewer_id: int) -> int:
    """Counts the viewer's unread chats. It runs only one query if there are none."""
    rows = chats.list_memberships(viewer_id, limit=MAX_UNREAD, only_unread=True)
    return sum(chat.is_listed for chat in _load_chats(rows, viewer_id) if chat.unread_id)


def _load_chats(rows: Sequence[ChatMember], viewer_id: int) -> list[_Chat]:
    """Loads the chats. A tweet in a muted thread or chat does not make its chat unread."""
    if not rows:
        return []
    viewer_chats = list(_with_people(rows, viewer_id))
    unread = [ThreadMute(chat.unread_id, viewer_id) for chat in viewer_chats if chat.unread_id]
    muted_ids = {mute.tweet_id for mute in selectors.find_thread_mutes(unread)}
    return [
        chat._replace(unread_id=0) if chat.unread_id in muted_ids else chat for chat in viewer_chats
    ]


def _with_people(rows: Sequence[ChatMember], viewer_id: int) -> Iterator[_Chat]:
    written_ids = chats.find_newest_by_member([row.chat_id for row in rows])
    ids = {id for members in written_ids.values() for id in members} - {viewer_id}
    people = load_people(ids, viewer_id=viewer_id)
    visible_ids = {id for id in ids if not people.is_gone(id)}
    notifying_ids = visible_ids - _find_ignored(visible_ids, people, viewer_id)
    for row in rows:
        members = written_ids[row.chat_id]
        last_id, notifying_id = (
            max([row.written_id, *(members[id] for id in members if id in author_ids)])
            for author_ids in (visible_ids, notifying_ids)
        )
        users = [people.json_of(id) for id in members if id in visible_ids]
        unread_id = notifying_id if notifying_id > row.read_up_to else 0
        yield _Chat(row.chat_id, users, last_id, last_id > row.hidden_up_to, unread_id)


def _find_ignored(user_ids: Collection[int], people: People, viewer_id: int) -> set[int]:
    """Returns the muted users whose notifications are hidden, which the cache does not say."""
    pairs = [
        (viewer_id, id)
        for id in user_ids
        if people.relations[id].muting and not people.is_blocked(id)
    ]
    relations = accounts.find_relations(pairs, facts=["muting"])
    return {id for (_, id), relation in relations.items() if relation.ignoring}


def _add_contacts(chat: _Chat, other_ids: Collection[int], viewer_id: int) -> Json:
    contacts = get_contacts(other_ids, viewer_id=viewer_id)
    unreachable_ids = find_unreachable(contacts, chat.id)
    with suppress(Unavailable):  # the chat stays readable, and sending checks again
        unreachable_ids |= find_undeliverable(contacts)
    return _serialize_chats([chat], viewer_id)[0] | {
        "unreachable_ids": list(map(str, sorted(unreachable_ids))),
        "followed_ids": [str(id) for id in sorted(contacts) if contacts[id].following],
    }


def _serialize_chats(viewer_chats: Sequence[_Chat], viewer_id: int) -> list[Json]:
    tweets = selectors.get_readable([chat.last_id for chat in viewer_chats], viewer_id=viewer_id)
    hydrated = hydrate_tweets(tweets, viewer_id=viewer_id, get_tweets=selectors.get_tweets)
    last_tweets = {tweet.tweet_id: orjson.loads(tweet.json) for tweet in hydrated}
    muted_ids = chats.find_muted([chat.id for chat in viewer_chats], viewer_id)
    return [
        {
            "id": str(chat.id),
            "users": list(map(orjson.loads, chat.users)),
            "unread": bool(chat.unread_id),
            "muted": chat.id in muted_ids,
            "last_tweet": last_tweets.get(chat.last_id),
        }
        for chat in viewer_chats
    ]
