"""The enumerations and limits of the services' contracts, which models and gateways also use.

This module must not import a gRPC client. Importing a client declares metrics, and models are
imported before `manage.py serve` decides where its processes store their metrics.
"""

from collections.abc import Mapping
from typing import Any, Final, Literal, get_args

# Every username matches this pattern. The accounts service has the exact rule.
USERNAME_PATTERN = r"[A-Za-z0-9_.-]{1,30}"
MAX_LISTS = 50  # per user
# The texts of a profile that its owner writes. The settings, the admin, reports and exports take
# them from here. An import looks for them to tell the user that it has left the profile out.
PROFILE_TEXTS: Final = ("display_name", "bio", "website", "location")
MAX_DISPLAY_NAME_LENGTH, MAX_BIO_LENGTH = 50, 160
MAX_REMOTE_BIO_LENGTH = 500
MAX_PROFILE_FIELDS = 4
# The maximum lengths of a custom field's name and value, in characters.
MAX_FIELD_NAME_LENGTH, MAX_FIELD_VALUE_LENGTH = 50, 200
MAX_LIST_NAME_LENGTH = 50
MAX_FEATURED_TAGS = 10
MIN_POLL_OPTIONS = 2
MAX_POLL_OPTIONS = 10  # a vote stores each choice as one digit
MAX_POLL_OPTION_LENGTH = 50
MAX_POLL_SECONDS = 30 * 24 * 3600
MAX_RECIPIENTS = 50
MAX_REPORTED_TWEETS = 20  # in one report
MAX_MESSAGE_LENGTH = 2000  # in code points, for a direct message with stored recipients

GENERAL_WARNING = "Sensitive content"  # for another server's post whose warning has no words

# The users who may start a chat with somebody: all, or those whom that user follows.
MessagesFrom = Literal["everyone", "following"]

# The users who may reply in a thread, and who may quote a tweet. `following` means those whom the
# author follows. `tweets.permissions` has the exact rules.
ReplyPolicy = Literal["everyone", "followers", "following", "mentioned"]
QuotePolicy = Literal["everyone", "followers", "nobody"]
EVERYONE: Final = "everyone"
POLICY_CHOICES: dict[str, tuple[str, ...]] = {
    "reply_policy": get_args(ReplyPolicy),
    "quote_policy": get_args(QuotePolicy),
}

# The audiences of a tweet, widest first. `grpc_services.domain.audiences` has the exact rules.
# - public: everyone.
# - unlisted: everyone, but it is left out of search, trends, and the public and hashtag timelines.
# - followers: the author's followers and the mentioned users.
# - mentioned: only the mentioned users (a direct message).
Visibility = Literal["public", "unlisted", "followers", "mentioned"]
PUBLIC: Visibility = "public"
UNLISTED: Visibility = "unlisted"
FOLLOWERS: Visibility = "followers"
MENTIONED: Visibility = "mentioned"
VISIBILITIES: tuple[Visibility, ...] = get_args(Visibility)
# A stored tweet may also be for a group. No request, preference, import or remote post names that.
StoredVisibility = Literal[Visibility, "group"]
GROUP: Final = "group"

GroupRole = Literal["leader", "member"]
MAX_GROUP_SLUG_LENGTH, MAX_GROUP_NAME_LENGTH, MAX_GROUP_DESCRIPTION_LENGTH = 30, 50, 500


def narrowest(*visibilities: str | None) -> Visibility:
    """Returns the narrowest of the visibilities. Skips empty values, and defaults to public.

    Raises `ValueError` for an unknown value, because ignoring it would widen the audience.
    """
    if unknown := set(filter(None, visibilities)).difference(VISIBILITIES):
        raise ValueError(f"unknown visibility: {min(unknown)}")
    return next((level for level in reversed(VISIBILITIES) if level in visibilities), PUBLIC)


# The reasons for a notification. Somebody mentions, replies to or quotes the recipient; likes or
# reposts a tweet of the recipient; follows, asks to follow, or accepts a follow request; edits a
# tweet that the recipient reposted, quoted or replied to. A poll that the recipient wrote or voted
# in has ended.
ApiNotificationKind = Literal[
    "mention",
    "reply",
    "quote",
    "like",
    "repost",
    "follow",
    "follow_request",
    "follow_accepted",
    "edited",
    "moderation",  # moderators acted on the recipient, who is also the actor
    "poll",
    "draft_failed",  # a scheduled tweet was not posted; the actor is the recipient
    "post",  # a new tweet of a user for whom the recipient has switched on the bell
]
# `report` means that moderators closed the recipient's report. The API calls it `moderation`.
NotificationKind = Literal[ApiNotificationKind, "report"]
# No other user sends these kinds, so their actor may be the recipient.
KINDS_WITHOUT_SENDER: tuple[NotificationKind, ...] = (
    "poll",
    "draft_failed",
    "moderation",
    "report",
)

# The kinds of push that a device can subscribe to. `message` stands for the mention, reply or quote
# of a direct message.
PUSH_KINDS: tuple[str, ...] = (*get_args(NotificationKind), "message")
# The users whose actions cause a push: everybody, the users whom the recipient follows, the
# recipient's followers, or nobody.
PushPolicy = Literal["all", "followed", "follower", "none"]
# Mastodon's type for each kind that its apps know.
MASTODON_TYPES = {
    "mention": "mention",
    "reply": "mention",
    "quote": "quote",
    "like": "favourite",
    "repost": "reblog",
    "follow": "follow",
    "follow_request": "follow_request",
    "edited": "update",
    "poll": "poll",
    "post": "status",
}


def mastodon_type_of(notification: Mapping[str, Any]) -> str:
    """Returns Mastodon's type for a notification in the API's JSON.

    A direct message is a mention, even if it quotes a tweet.
    """
    is_message = notification["kind"] == "quote" and notification["tweet"].get("conversation_id")
    return "mention" if is_message else MASTODON_TYPES[notification["kind"]]
