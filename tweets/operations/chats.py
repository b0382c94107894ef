"""Chats, which the API calls conversations. `POST /tweet` writes to them."""

from functools import partial

import orjson

from common.http.pagination import DEFAULT_LIMIT, PageQuery, format_cursor, read_cursor
from common.ids import MAX_ID, require_id
from hydration.shapes import AUTHOR_EXAMPLE, TWEET_EXAMPLE, Json
from operations.declaring import Person, operation
from tweets import chat_serializers as shapes
from tweets import chats, examples, services
from tweets.operations.shared import Cursor, lists_tweets
from tweets.pages import read_page
from tweets.presentation import show_page
from tweets.selectors.chats import tweets_of

_TWEET = TWEET_EXAMPLE | {"visibility": "mentioned"}
_CHAT = {
    "id": "4611686018427387905",
    "users": [AUTHOR_EXAMPLE],
    "unread": True,
    "last_tweet": _TWEET,
}


@operation(
    "GET /users/me/conversations",
    scope="read",
    query=PageQuery,
    answer=shapes.ChatsAnswer,
    shows={"conversations": [_CHAT], "next": None},
)
def list_conversations(person: Person, cursor: Cursor = None, limit: int = DEFAULT_LIMIT) -> Json:
    """My conversations.

    Tweets with the visibility `mentioned`, grouped by who takes part: the author, the mentioned,
    and the person whom a reply answers. The one with the newest tweet comes first.
    """
    page = chats.list_chats(person.viewer_id, cursor=read_cursor(cursor), limit=limit)
    return {"conversations": page.items, "next": format_cursor(page.next)}


@operation(
    "GET /users/me/conversations/unread",
    scope="read",
    answer=shapes.UnreadChatsAnswer,
    shows={"unread": 1},
)
def count_unread_conversations(person: Person) -> Json:
    """The number of my unread conversations."""
    return {"unread": chats.count_unread(person.viewer_id)}


@lists_tweets(
    "GET /users/me/conversations/{conversation_id}",
    answer=shapes.ChatAnswer,
    shows=examples.page(_TWEET) | {"conversation": _CHAT},
)
def get_conversation(
    person: Person, conversation_id: str, cursor: Cursor = None, limit: int = DEFAULT_LIMIT
) -> bytes:
    """A conversation with its tweets.

    Newest first. Reading does not mark it as read.
    """
    chat_id, viewer_id = require_id(conversation_id, "conversation"), person.viewer_id
    chat = chats.get_chat(chat_id, viewer_id=viewer_id)
    page = read_page(partial(tweets_of, chat_id), viewer_id=viewer_id, cursor=cursor, limit=limit)
    return show_page(page, conversation=orjson.dumps(chat))


@operation(
    "POST /users/me/conversations/{conversation_id}/read",
    scope="write",
    body=shapes.ReadChatBody,
    may_lack_body=True,
    answer=shapes.UnreadChatsAnswer,
    asks={"up_to": _TWEET["id"]},
    shows={"unread": 0},
)
def mark_conversation_read(person: Person, conversation_id: str, up_to: str | None = None) -> Json:
    """Mark a conversation as read.

    Writing in it does so, too. The others are not told. The answer has the number of unread ones.
    """
    services.mark_chat_read(
        chat_id=require_id(conversation_id, "conversation"),
        user_id=person.viewer_id,
        up_to=int(up_to or MAX_ID),
    )
    return {"unread": chats.count_unread(person.viewer_id)}
