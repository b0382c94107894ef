"""The types of whole responses. An operation declares its type in the option `returns`."""

from typing import Any, NotRequired, TypedDict

from operations.json_types import (
    Author,
    Chat,
    FeedConversation,
    Follow,
    Group,
    GroupMember,
    LinkPreview,
    Notification,
    NotificationRequest,
    OwnGroup,
    Suggestion,
    Tweet,
    TweetVersion,
    Upload,
    User,
    Voter,
)


class Page(TypedDict):
    next: str | None


class BoundedPage(Page):
    """A page of a list that can also be read towards its newer items."""

    previous: NotRequired[str]


class UserResponse(TypedDict):
    user: User


class PasswordLink(TypedDict):
    maker: str
    made_at: str


class Intervention(PasswordLink):
    kind: str


class SessionResponse(UserResponse):
    token: str
    refresh: str
    password_links: NotRequired[list[PasswordLink]]
    interventions: NotRequired[list[Intervention]]


class AccountResponse(UserResponse):
    preferences: dict[str, Any]
    num_requests: int


class UserList(TypedDict):
    users: list[User]


class AuthorList(TypedDict):
    users: list[Author]

    former_usernames: NotRequired[dict[str, str]]


def index_by_name(response: AuthorList) -> dict[str, Author]:
    """Returns the users by their present names and the requested former ones, in lower case."""
    by_id = {user["id"]: user for user in response["users"]}
    former = {name: by_id[id] for name, id in response.get("former_usernames", {}).items()}
    return {user["username"].lower(): user for user in by_id.values()} | former


class UserPage(Page):
    users: list[User]


class VoterPage(Page):
    users: list[Voter]


class UnansweredPage(Page):
    users: list[User]
    total: int
    num_outdated: int
    next_step: str | None


class GroupResponse(TypedDict):
    group: Group


class GroupList(TypedDict):
    groups: list[Group]


class OwnGroupList(TypedDict):
    groups: list[OwnGroup]


class GroupMemberPage(Page):
    users: list[GroupMember]


class FollowPage(Page):
    result: list[Follow]


class SuggestionList(TypedDict):
    suggestions: list[Suggestion]


class TweetResponse(TypedDict):
    message: str
    tweet: Tweet


class RepostResponse(TweetResponse):
    private: NotRequired[bool]
    repost_id: str | None


class UndoResponse(TypedDict):
    """The response to removing a mark. `tweet` is None if the viewer may not see it."""

    message: str
    tweet: Tweet | None


class TweetList(TypedDict):
    tweets: list[Tweet]


class PostedThreadResponse(TweetList):
    message: str


class LinkedTweetList(TypedDict):
    tweets: list[Tweet | None]


class TweetPage(BoundedPage):
    tweets: list[Tweet]
    unavailable: NotRequired[list[str]]
    pinned: NotRequired[list[Tweet]]
    folders: NotRequired[list[str]]


class FeedPage(BoundedPage):
    tweets: list[Tweet]
    conversations: NotRequired[list[FeedConversation]]
    count: NotRequired[int]
    limit: NotRequired[int]
    offset: NotRequired[int]


class GroupFeedPage(BoundedPage):
    tweets: list[Tweet]
    conversations: NotRequired[list[FeedConversation]]
    pinned: NotRequired[list[Tweet]]
    newest_id: NotRequired[str | None]


class ThreadPage(Page):
    tweet: Tweet
    ancestors: list[Tweet | None]
    ancestors_more: bool
    may_reply: bool | None
    may_quote: bool | None
    reply_refusal: str | None
    quote_refusal: str | None
    replies: list[Tweet]
    more: NotRequired[int]


class ContextResponse(TypedDict):
    ancestors: list[Tweet]
    descendants: list[Tweet]
    is_remote: bool


class VersionPage(Page):
    versions: list[TweetVersion]


class ChatResponse(TypedDict):
    conversation: Chat


class ChatPage(BoundedPage):
    conversations: list[Chat]


class MessagePage(BoundedPage):
    conversation: Chat
    tweets: list[Tweet]


class UploadResponse(TypedDict):
    media: Upload


class LinkPreviewResponse(TypedDict):
    state: str
    link_preview: LinkPreview | None


class NotificationResponse(TypedDict):
    notification: Notification


class NotificationPage(BoundedPage):
    notifications: list[Notification]


class NotificationRequestResponse(TypedDict):
    request: NotificationRequest


class NotificationRequestPage(BoundedPage):
    requests: list[NotificationRequest]
