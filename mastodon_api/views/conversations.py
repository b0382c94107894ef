"""Chats, which group direct messages by their participants and not by their thread."""

from collections.abc import Sequence

from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.statuses import Conversation
from mastodon_api.ids import STATUS_BOUNDS
from mastodon_api.paging import STATUS_PAGE_SIZES, read_page
from mastodon_api.presentation import Viewer, get_accounts, serialize_tweets
from operations.json_types import Chat
from tweets import operations as tweets


@endpoint("GET /api/v1/conversations", scope="read:statuses")
def list_chats(call: Call) -> list[Conversation]:
    chats = read_page(call, tweets.list_conversations, STATUS_PAGE_SIZES, STATUS_BOUNDS)[
        "conversations"
    ]
    return serialize_chats(call, chats)


@endpoint("POST /api/v1/conversations/<id:id>/read", scope="write:conversations")
def mark_read(call: Call, id: str) -> Conversation:
    return serialize_chats(call, [tweets.change_conversation(id, unread=False)["conversation"]])[0]


@endpoint("POST /api/v1/conversations/<id:id>/unread", scope="write:conversations")
def mark_unread(call: Call, id: str) -> Conversation:
    return serialize_chats(call, [tweets.change_conversation(id, unread=True)["conversation"]])[0]


@endpoint("DELETE /api/v1/conversations/<id:id>", scope="write:conversations")
def hide(call: Call, id: str) -> None:
    """Hides the chat until its next message arrives."""
    tweets.change_conversation(id, hidden=True)


def serialize_chats(viewer: Viewer, chats: Sequence[Chat]) -> list[Conversation]:
    members = get_accounts((user for chat in chats for user in chat["users"]), viewer.site)
    statuses = iter(
        serialize_tweets(viewer, [chat["last_tweet"] for chat in chats if chat["last_tweet"]])
    )
    return [
        {
            "id": chat["id"],
            "unread": chat["unread"],
            "accounts": [members[user["id"]] for user in chat["users"]],
            "last_status": next(statuses) if chat["last_tweet"] else None,
        }
        for chat in chats
    ]
