"""Chats, which the API calls conversations. `POST /tweet` writes to them."""

from functools import partial

import orjson

from common.http.pagination import DEFAULT_LIMIT, PageQuery, format_cursor, read_cursor
from common.ids import MAX_ID, require_id
from hydration.shapes import AUTHOR_EXAMPLE, TWEET_EXAMPLE, Json
from operations.declaring import SignedIn, operation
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
    response=shapes.ChatsAnswer,
    response_example={"conversations": [_CHAT], "next": None},
)
def list_conversations(caller: SignedIn, cursor: Cursor = None, limit: int = DEFAULT_LIMIT) -> Json:
    """My conversations.

    Tweets with the visibility `mentioned`, grouped by who takes part: the author, the mentioned,
    and the person whom a reply answers. The one with the newest tweet comes first.
    """
    page = chats.list_chats(caller.viewer_id, cursor=read_cursor(cursor), limit=limit)
    return {"conversations": page.items, "next": format_cursor(page.next)}


@operation(
    "GET /users/me/conversations/unread",
    scope="read",
    response=shapes.UnreadChatsAnswer,
    response_example={"unread": 1},
)
def count_unread_conversations(caller: SignedIn) -> Json:
    """The number of my unread conversations."""
    return {"unread": chats.count_unread(caller.viewer_id)}


@lists_tweets(
    "GET /users/me/conversations/{conversation_id}",
    response=shapes.ChatAnswer,
    response_example=examples.page(_TWEET) | {"conversation": _CHAT},
)
def get_conversation(
    caller: SignedIn, conversation_id: str, cursor: Cursor = None, limit: int = DEFAULT_LIMIT
) -> bytes:
    """A conversation with its tweets.

    Newest first. Reading does not mark it as read.
    """
    chat_id, viewer_id = require_id(conversation_id, "conversation"), caller.viewer_id
    chat = chats.get_chat(chat_id, viewer_id=viewer_id)
    page = read_page(partial(tweets_of, chat_id), viewer_id=viewer_id, cursor=cursor, limit=limit)
    return show_page(page, conversation=orjson.dumps(chat))


@operation(
    "POST /users/me/conversations/{conversation_id}/read",
    scope="write",
    body=shapes.ReadChatBody,
    may_lack_body=True,
    response=shapes.UnreadChatsAnswer,
    request_example={"up_to": _TWEET["id"]},
    response_example={"unread": 0},
)
def mark_conversation_read(
    caller: SignedIn, conversation_id: str, up_to: str | None = None
) -> Json:
    """Mark a conversation as read.

    Writing in it does so, too. The others are not told. The answer has the number of unread ones.
    """
    services.mark_chat_read(
        chat_id=require_id(conversation_id, "conversation"),
        user_id=caller.viewer_id,
        up_to=int(up_to or MAX_ID),
    )
    return {"unread": chats.count_unread(caller.viewer_id)}
