"""Words and limits of the contracts, which models and gateways use, too.

This module imports no client: a client's import declares metrics, and models are imported before
`manage.py serve` decides where its processes count.
"""

from collections.abc import Mapping
from typing import Any, Literal, get_args

# Every username matches it. Accounts has the exact rule.
USERNAME = r"[A-Za-z0-9_.-]{1,30}"
MAX_LISTS = 50  # of a user
MAX_FEATURED_TAGS = 10
MIN_POLL_OPTIONS = 2
MAX_POLL_OPTIONS = 4
MAX_POLL_OPTION_LENGTH = 50
MAX_POLL_SECONDS = 30 * 24 * 3600
MAX_RECIPIENTS = 50
MAX_MESSAGE_LENGTH = 2000  # in code points, of a message with stored recipients

# The users who may start a chat with somebody: all, or those whom that user follows.
MessagesFrom = Literal["everyone", "following"]

# The audiences of a tweet: everyone; everyone, but no list of strangers' tweets shows it; the
# author's followers and the mentioned; the mentioned. `hydration.visibility` has the rule.
Visibility = Literal["public", "unlisted", "followers", "mentioned"]
PUBLIC: Visibility = "public"
UNLISTED: Visibility = "unlisted"
FOLLOWERS: Visibility = "followers"
MENTIONED: Visibility = "mentioned"
WIDEST_FIRST: tuple[Visibility, ...] = get_args(Visibility)


def narrowest(*visibilities: str) -> Visibility:
    """Skips empty ones. Without any, it is public."""
    return next((one for one in reversed(WIDEST_FIRST) if one in visibilities), PUBLIC)


# Somebody mentions, answers or quotes the recipient; likes or reposts a tweet of the recipient;
# follows, asks to follow, or accepts to be followed; edits a tweet that the recipient reposted,
# quoted or answered. A poll that the recipient wrote or voted in has ended.
NotificationKind = Literal[
    "mention",
    "reply",
    "quote",
    "like",
    "repost",
    "follow",
    "follow_request",
    "follow_accepted",
    "edited",
    "moderation",  # moderators decided on the recipient, who is the actor, too
    "poll",
    "draft_failed",  # a scheduled tweet was not posted; the actor is the recipient
    "report",  # moderators closed a report of the recipient; the API calls it `moderation`
]

# A device can choose these for its pushes. `message` stands for the mention, reply or quote of a
# direct message.
PUSH_KINDS: tuple[str, ...] = (*get_args(NotificationKind), "message")
# Whose actions are pushed: everybody's; of those whom the recipient follows; of the recipient's
# followers; nobody's.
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
}


def mastodon_type_of(notification: Mapping[str, Any]) -> str:
    """For a notification as the API shows it. A direct message is a mention, even if it quotes."""
    is_message = notification["kind"] == "quote" and notification["tweet"].get("conversation_id")
    return "mention" if is_message else MASTODON_TYPES[notification["kind"]]
