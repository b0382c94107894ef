"""Chats, which the API calls conversations. `POST /tweet` writes to them."""

from functools import partial
from typing import Unpack

import orjson
from django.utils.translation import gettext as _

from common.errors import Invalid
from common.http.filtered_pages import Bounds, LowerBoundsQuery
from common.http.lookups import read_ids
from common.http.pagination import (
    DEFAULT_LIMIT,
    BoundedQuery,
    PageQuery,
    serialize_cursors,
)
from common.ids import MAX_ID, require_id
from grpc_services.domain.constants import MAX_RECIPIENTS
from hydration.shapes import Json
from hydration.shapes.tweets import TWEET_EXAMPLE
from hydration.shapes.users import AUTHOR_EXAMPLE
from operations import responses
from operations.declaring import SignedIn, operation
from tweets import chats, examples, serializers, services
from tweets.operations.shared import Cursor
from tweets.pages import read_page
from tweets.presentation import serialize_page
from tweets.selectors.chats import tweets_of

_TWEET_EXAMPLE = TWEET_EXAMPLE | {"visibility": "mentioned"}
_CHAT_EXAMPLE = {
    "id": "4611686018427387905",
    "users": [AUTHOR_EXAMPLE],
    "unread": True,
    "muted": False,
    "last_tweet": _TWEET_EXAMPLE,
}
_CHAT_RESPONSE_EXAMPLE = {
    "conversation": _CHAT_EXAMPLE | {"unreachable_ids": [], "followed_ids": []}
}


@operation(
    "GET /users/me/conversations",
    scope="read",
    query=BoundedQuery,
    response=serializers.ChatsAnswer,
    returns=responses.ChatPage,
    response_example={"conversations": [_CHAT_EXAMPLE], "next": None},
)
def list_conversations(
    caller: SignedIn,
    cursor: Cursor = None,
    limit: int = DEFAULT_LIMIT,
    **lower: Unpack[LowerBoundsQuery],
) -> Json:
    """My conversations.

    A conversation consists of the direct messages among the same users. The conversation
    with the newest message comes first. Hidden conversations are left out.
    """
    page = chats.list_chats(
        caller.viewer_id, bounds=Bounds.read(cursor=cursor, **lower), limit=limit
    )
    return {"conversations": page.items, **serialize_cursors(page)}


@operation(
    "GET /users/me/conversations/unread",
    scope="read",
    response=serializers.UnreadChatsAnswer,
    response_example={"unread": 1},
)
def count_unread_conversations(caller: SignedIn) -> Json:
    """The number of my unread conversations."""
    return {"unread": chats.count_unread(caller.viewer_id)}


@operation(
    "GET /users/me/conversations/lookup",
    scope="read",
    query=serializers.ChatLookupQuery,
    response=serializers.OneChatAnswer,
    returns=responses.ChatResponse,
    errors=[422],
    response_example=_CHAT_RESPONSE_EXAMPLE,
)
def find_conversation(caller: SignedIn, ids: str) -> Json:
    """Find my conversation with some users.

    The conversation does not need to have a message yet. Call this before writing, to learn which
    users cannot receive a message from you.
    """
    other_ids = set(read_ids(ids)) - {caller.viewer_id}
    if not 1 <= len(other_ids) <= MAX_RECIPIENTS:
        raise Invalid.of_field(
            "ids", _("must name 1 to %(limit)s other users") % {"limit": MAX_RECIPIENTS}
        )
    return {"conversation": chats.find_chat(other_ids, viewer_id=caller.viewer_id)}


@operation(
    "GET /users/me/conversations/{conversation_id}",
    scope="read",
    query=PageQuery,
    response=serializers.ChatAnswer,
    returns=responses.MessagePage,
    response_example=examples.page(_TWEET_EXAMPLE) | _CHAT_RESPONSE_EXAMPLE,
)
def get_conversation(
    caller: SignedIn, conversation_id: str, cursor: Cursor = None, limit: int = DEFAULT_LIMIT
) -> bytes:
    """A conversation with its tweets.

    The newest message comes first. This request does not mark the conversation as read.
    """
    chat_id, viewer_id = require_id(conversation_id, "conversation"), caller.viewer_id
    chat = chats.get_chat(chat_id, viewer_id=viewer_id)
    find = partial(tweets_of, chat_id)
    page = read_page(find, viewer_id=viewer_id, is_chat=True, cursor=cursor, limit=limit)
    return serialize_page(page, conversation=orjson.dumps(chat))


@operation(
    "PATCH /users/me/conversations/{conversation_id}",
    scope="write",
    body=serializers.ChatChangesBody,
    response=serializers.OneChatAnswer,
    returns=responses.ChatResponse,
    request_example={"muted": False},
    response_example=_CHAT_RESPONSE_EXAMPLE,
)
def change_conversation(
    caller: SignedIn,
    conversation_id: str,
    muted: bool | None = None,
    hidden: bool | None = None,
    unread: bool | None = None,
) -> Json:
    """Mute or hide a conversation, or mark it as unread.

    The other members are not notified.
    """
    chat_id, user_id = require_id(conversation_id, "conversation"), caller.viewer_id
    last_tweet = chats.get_chat(chat_id, viewer_id=user_id)["last_tweet"]
    if muted is not None:
        services.mute_chat(chat_id=chat_id, user_id=user_id, is_muted=muted)
    if hidden is not None:
        services.hide_chat(chat_id=chat_id, user_id=user_id, is_hidden=hidden)
    if unread is False:
        services.mark_chat_read(chat_id=chat_id, user_id=user_id, up_to=MAX_ID)
    elif unread and last_tweet:
        services.mark_chat_unread(chat_id=chat_id, user_id=user_id, last_id=int(last_tweet["id"]))
    return {"conversation": chats.get_chat(chat_id, viewer_id=user_id)}


@operation(
    "POST /users/me/conversations/{conversation_id}/read",
    scope="write",
    body=serializers.ReadChatBody,
    may_lack_body=True,
    response=serializers.UnreadChatsAnswer,
    request_example={"up_to": _TWEET_EXAMPLE["id"]},
    response_example={"unread": 0},
)
def mark_conversation_read(
    caller: SignedIn, conversation_id: str, up_to: str | None = None
) -> Json:
    """Mark a conversation as read.

    Sending a message also marks its conversation as read. The other members are not notified. The
    response has the number of unread conversations.
    """
    services.mark_chat_read(
        chat_id=require_id(conversation_id, "conversation"),
        user_id=caller.viewer_id,
        up_to=int(up_to or MAX_ID),
    )
    return {"unread": chats.count_unread(caller.viewer_id)}
