"""The types of users, tweets, media and notifications in the JSON of operations.

With them, mypy finds a wrong key in a gateway. The values are plain dictionaries, and nothing
validates them at run time. `/schema` explains each field, and
`tests/unit/operations/test_response_types.py` keeps these types in step with it.
"""

from typing import Literal, NotRequired, TypedDict

from grpc_services.domain.constants import ApiNotificationKind, GroupRole


class Emoji(TypedDict):
    shortcode: str
    url: str


class UserSummary(TypedDict):
    """The fields that `Author` and `User` share."""

    id: str
    username: str
    display_name: str
    locked: bool
    avatar_url: str | None
    emojis: NotRequired[list[Emoji]]


class Author(UserSummary):
    hides_from_search: NotRequired[bool]
    limited: NotRequired[bool]
    reply_policy: NotRequired[str]
    quote_policy: NotRequired[str]


class ProfileField(TypedDict):
    name: str
    value: str


class Relation(TypedDict):
    following: bool
    followed_by: bool
    requested: bool
    requested_by: bool
    notifies: bool
    shows_reposts: bool
    blocking: bool
    muting: bool
    muted_until: str | None
    note: NotRequired[str]
    domain_blocking: NotRequired[bool]
    hides_notifications: NotRequired[bool]


class User(UserSummary):
    header_url: str | None
    bio: str
    website: str
    location: str
    fields: list[ProfileField]
    bot: bool
    num_tweets: int
    num_followers: int
    num_following: int
    hides_follows: bool
    hides_from_search: bool
    last_tweeted_on: str | None
    created_at: str
    following: NotRequired[bool]
    followed_by: NotRequired[bool]
    relation: NotRequired[Relation]
    email: NotRequired[str]
    messages_from: NotRequired[str]
    left: NotRequired[bool]
    moved_to_id: NotRequired[str]
    renamed_at: NotRequired[str]
    reply_policy: NotRequired[str]
    quote_policy: NotRequired[str]
    federates: NotRequired[bool | None]
    url: NotRequired[str]
    moderator: NotRequired[bool]
    administrator: NotRequired[bool]
    suspended: NotRequired[bool]


class Follow(TypedDict):
    id: str
    follower_id: str
    following_id: str
    created_at: str
    user: User


class Suggestion(TypedDict):
    user: User
    friends: list[Author]
    num_friends: int


class FocalPoint(TypedDict):
    x: float
    y: float


class Media(TypedDict):
    """The fields that `Attachment` and `Upload` share."""

    id: str
    kind: Literal["image", "gif", "video", "audio", "file"]
    width: int
    height: int
    blurhash: str
    alt: str
    focus: FocalPoint
    duration: float | None
    name: str
    size: int | None


class Attachment(Media):
    url: str
    preview_url: str


class Upload(Media):
    url: str | None
    preview_url: str | None
    state: str
    error: str | None


class LinkPreview(TypedDict):
    url: str
    host: str
    title: str
    description: str
    image_url: str | None
    width: int
    height: int
    blurhash: str


class Span(TypedDict):
    start: int
    end: int


class Mention(Span):
    user_id: str
    username: str


class Hashtag(Span):
    tag: str


class Url(Span):
    url: str


class Entities(TypedDict):
    mentions: list[Mention]
    hashtags: list[Hashtag]
    urls: list[Url]


class PollOption(TypedDict):
    text: str
    num_votes: int | None


class Poll(TypedDict):
    options: list[PollOption]
    num_voters: int
    expires_at: str
    endless: NotRequired[bool]
    ended: bool
    multiple: bool
    hide_totals: bool
    shows_voters: bool
    round: int
    choices: list[int]


class Voter(User):
    choices: list[int]
    voted_at: str | None
    is_by_mail: bool
    is_outdated: bool
    is_outsider: bool


class GroupSummary(TypedDict):
    id: str
    slug: str
    name: str
    is_closed: bool
    role: GroupRole | None


class Group(GroupSummary):
    description: str
    is_archived: bool
    num_members: int
    notifies: bool
    read_up_to: str | None
    # Only the list of groups has this.
    has_unread: NotRequired[bool]
    # Only a response with one group has these.
    leaders: NotRequired[list[Author]]
    may_manage: NotRequired[bool]
    claim: NotRequired[str]


class OwnGroup(GroupSummary):
    is_archived: bool
    has_unread: bool


class GroupMember(User):
    is_leader: bool
    is_from_claim: bool


class TweetContent(TypedDict):
    """The fields that `Tweet` and `TweetVersion` share."""

    content: str
    entities: Entities
    content_warning: str
    sensitive: bool
    language: str
    media: list[Attachment]


def warning_of(tweet: TweetContent) -> str:
    """Returns the warning that hides the tweet's text on pages and in apps, or an empty string.

    If the tweet has attachments, `sensitive` hides only those. Otherwise it hides the text. That
    needs a warning, because Mastodon's apps apply the flag only to media.
    """
    hides_text = tweet["sensitive"] and not tweet["media"]
    return tweet["content_warning"] or ("Sensitive" if hides_text else "")


class TweetVersion(TweetContent):
    poll_options: list[str]
    descriptions: list[str]
    written_at: str


class Tweet(TweetContent):
    id: str
    user_id: str
    author: Author | None
    visibility: str
    created_at: str
    edited_at: str | None
    imported: bool
    parent_id: str | None
    parent_user_id: str | None
    parent_deleted: bool
    parent_url: str | None
    parent_name: str | None
    quote_of: str | None
    num_likes: int
    num_replies: int
    num_reposts: int
    num_quotes: int
    quote_detached: bool
    reply_policy: str
    quote_policy: str
    link_preview: LinkPreview | None
    poll: Poll | None
    quoted: NotRequired[Tweet | None]
    # Only a post from another server has these.
    url: NotRequired[str]
    uri: NotRequired[str]
    emojis: NotRequired[list[Emoji]]
    # Only a logged-in viewer gets these.
    liked: NotRequired[bool]
    reposted: NotRequired[bool]
    bookmarked: NotRequired[bool]
    pinned: NotRequired[bool]
    muted: NotRequired[bool]
    filtered: NotRequired[list[str]]
    # Only a repost has these.
    entry_id: NotRequired[str]
    reposted_by: NotRequired[Author | None]
    private_repost: NotRequired[bool]
    # Only a group post has these.
    group_id: NotRequired[str]
    pinned_in_group: NotRequired[bool]
    group: NotRequired[GroupSummary | None]
    # Only a direct message has these.
    recipient_ids: NotRequired[list[str]]
    recipients: NotRequired[list[Author]]
    conversation_id: NotRequired[str | None]
    # Only a reply in a thread has these.
    replies: NotRequired[list[Tweet]]
    more: NotRequired[int]


class FeedConversation(TypedDict):
    tweet_ids: list[str]
    gaps_after: list[str]
    more_replies_to: str | None


class Chat(TypedDict):
    id: str
    users: list[Author]
    unread: bool
    muted: bool
    last_tweet: Tweet | None
    unreachable_ids: NotRequired[list[str]]
    followed_ids: NotRequired[list[str]]


class Notification(TypedDict):
    id: str
    app_id: str
    kind: ApiNotificationKind
    about: NotRequired[str]
    decision: NotRequired[str]
    actors: list[User]
    count: int
    tweet: Tweet | None
    created_at: str
    read: bool
    held: NotRequired[bool]


class NotificationRequest(TypedDict):
    id: str
    actor: User
    count: int
    tweet: Tweet | None
    created_at: str
    updated_at: str
