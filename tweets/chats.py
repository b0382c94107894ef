"""Chats as one member sees them.

Blocked, suspended and deleted members are left out, and so is a chat without another member. Tweets
of muted members neither list a chat nor mark it unread, but the chat itself shows them.
"""

import time
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import orjson

from common.errors import Unavailable, no_such
from common.http.pagination import Page
from grpc_services.clients.tweets import ThreadMute
from hydration.read import load_people, show
from hydration.shapes import Json
from tweets import selectors
from tweets.models import ChatMember
from tweets.selectors import chats

# Unread chats are counted among this many.
MAX_UNREAD = 100
# A page is read on until it is full, by this many rounds at most.
_ROUNDS = 8
_MOST = 200


class _Chat(NamedTuple):
    id: int
    key: int  # its place in the list
    users: Sequence[bytes]  # the JSON of the other members
    last_id: int  # the newest tweet by the viewer or a member who is not muted, or 0
    is_unread: bool


def list_chats(viewer_id: int, *, cursor: int | None, limit: int) -> Page[Json]:
    found: list[_Chat] = []
    asked = limit + 1
    for _ in range(_ROUNDS):
        rows = chats.list_memberships(viewer_id, before_id=cursor, limit=asked)
        found += [chat for chat in _read(rows, viewer_id) if chat.last_id]
        if len(found) > limit:
            return Page(_show(found[:limit], viewer_id), found[limit - 1].key)
        if len(rows) < asked:
            return Page(_show(found, viewer_id), None)
        cursor, asked = rows[-1].newest_id, min(4 * asked, _MOST)
    return Page(_show(found, viewer_id), cursor)


def get_chat(chat_id: int, *, viewer_id: int) -> Json:
    found = _read([chats.get_membership(chat_id, viewer_id)], viewer_id)
    if not found:
        raise no_such("conversation")
    return _show(found, viewer_id)[0]


def count_unread(viewer_id: int) -> int:
    """Takes one query if all is read."""
    rows = chats.list_memberships(viewer_id, limit=MAX_UNREAD, only_unread=True)
    return sum(chat.is_unread for chat in _read(rows, viewer_id))


def _read(rows: Sequence[ChatMember], viewer_id: int) -> list[_Chat]:
    """A tweet in a thread that the viewer muted does not mark its chat."""
    if not rows:
        return []
    found = list(_with_people(rows, viewer_id))
    unread = [ThreadMute(chat.last_id, viewer_id) for chat in found if chat.is_unread]
    muted = {mute.tweet_id for mute in selectors.find_thread_mutes(unread)}
    return [chat._replace(is_unread=False) if chat.last_id in muted else chat for chat in found]


def _with_people(rows: Sequence[ChatMember], viewer_id: int) -> Iterator[_Chat]:
    written = chats.find_written([row.chat_id for row in rows])
    ids = {id for members in written.values() for id in members} - {viewer_id}
    people = load_people(ids, viewer_id=viewer_id)
    if not ids <= people.users.keys() & people.relations.keys():
        raise Unavailable("accounts is down: try again later")
    shown = {id for id in ids if people.may_see(None, author_id=id)}
    now = time.time()
    for row in rows:
        if others := [id for id in written[row.chat_id] if id in shown]:
            unmuted = (id for id in others if people.left_out_until([id]) <= now)
            last_id = max([row.written_id, *(written[row.chat_id][id] for id in unmuted)])
            users = list(map(people.show, others))
            yield _Chat(row.chat_id, row.newest_id, users, last_id, last_id > row.read_up_to)


def _show(found: Sequence[_Chat], viewer_id: int) -> list[Json]:
    tweets = selectors.get_tweets([chat.last_id for chat in found], viewer_id=viewer_id)
    hydrated = show(tweets, viewer_id=viewer_id, get_tweets=selectors.get_tweets)
    last = {one.tweet_id: orjson.loads(one.json) for one in hydrated if one.is_visible}
    return [
        {
            "id": str(chat.id),
            "users": list(map(orjson.loads, chat.users)),
            "unread": chat.is_unread,
            "last_tweet": last.get(chat.last_id),
        }
        for chat in found
    ]
