"""Events about accounts, their relations and their moderation."""

from dataclasses import dataclass
from datetime import datetime

from messaging.events.base import Event


@dataclass(frozen=True, kw_only=True)
class UserRegistered(Event):
    routing_key = "user.registered"
    id: int
    username: str
    display_name: str


@dataclass(frozen=True, kw_only=True)
class UserUpdated(Event):
    routing_key = "user.updated"
    id: int
    username: str
    display_name: str


@dataclass(frozen=True, kw_only=True)
class UserSuspended(Event):
    routing_key = "user.suspended"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserMoved(Event):
    """A local user moved to an account on another server."""

    routing_key = "user.moved"
    id: int  # of the move
    user_id: int


@dataclass(frozen=True, kw_only=True)
class UserRestored(Event):
    routing_key = "user.restored"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserReclaimed(Event):
    """The owner of a former e-mail address took the account back."""

    routing_key = "user.reclaimed"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserLimited(Event):
    """A user was excluded from search, trends and public lists, or was included again."""

    routing_key = "user.limited"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class IndexableChanged(Event):
    """A remote person has allowed or forbidden searches of their posts."""

    routing_key = "user.indexable_changed"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class StaffActed(Event):
    """A member of staff acted on an account in the admin, outside the moderation queue."""

    routing_key = "staff.acted"
    id: int  # the action's id
    user_id: int
    moderator: str  # a username
    kind: str  # suspend, restore, remove, remove_media, remove_preview, rename or revoke_names
    subject_ids: tuple[int, ...] = ()  # the affected tweets or uploads, or the ended suspensions
    texts: tuple[str, ...] = ()  # the texts of the first few tweets
    media_ids: tuple[int, ...] = ()  # the tweets' uploads
    link_keys: tuple[str, ...] = ()  # the keys of their removed previews
    at: datetime


@dataclass(frozen=True, kw_only=True)
class StaffAdministered(Event):
    """A member of staff did something that is only logged, and is no decision to appeal."""

    routing_key = "staff.administered"
    id: int  # the id of the log entry
    user_id: int | None = None  # the affected member, if there is one
    moderator: str  # a username
    kind: str  # such as mark_as_left, readmit, delete_account, set_role or notify_everybody
    detail: str = ""
    old_role: str = ""  # the English names of the roles, if the role has changed
    new_role: str = ""
    tweet_id: int | None = None  # the tweet of notify_everybody
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ModerationDecided(Event):
    """Moderators took, undid or upheld an action that concerns a user."""

    routing_key = "moderation.decided"
    id: int  # the id of the log entry
    user_id: int
    step: str = ""  # the step of the log entry, such as suspend, grant or uphold
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ModerationRequested(Event):
    """Tells the moderation service that a report or appeal about a user awaits a moderator."""

    routing_key = "moderation.requested"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ReportForwarded(Event):
    """A member asked to send a copy of their report to the reported person's server."""

    routing_key = "report.forwarded"
    id: int  # the report's id
    user_id: int  # the reported person
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ReportsClosed(Event):
    """A moderator closed reports that these users filed. The event omits whom they reported."""

    routing_key = "reports.closed"
    id: int  # this event's id
    reporter_ids: tuple[int, ...]
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserDeleted(Event):
    routing_key = "user.deleted"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FollowersRemoved(Event):
    """A batch of followers was removed from a deleted account."""

    routing_key = "user.followers_removed"
    user_id: int  # the account that they followed
    follower_ids: tuple[int, ...]
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserFollowed(Event):
    routing_key = "user.followed"
    follower_id: int
    following_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserUnfollowed(Event):
    routing_key = "user.unfollowed"
    follower_id: int
    following_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FollowRequested(Event):
    """A user asks to follow a locked account."""

    routing_key = "follow.requested"
    follower_id: int
    following_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FollowAccepted(Event):
    """A locked account accepted a follow request. A `user.followed` event is published, too."""

    routing_key = "follow.accepted"
    follower_id: int
    following_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FollowRefused(Event):
    """A follow request was refused by the locked account, or withdrawn by its sender."""

    routing_key = "follow.refused"
    follower_id: int
    following_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserBlocked(Event):
    routing_key = "user.blocked"
    user_id: int
    blocked_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserUnblocked(Event):
    routing_key = "user.unblocked"
    user_id: int
    blocked_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class DomainBlockChanged(Event):
    """A block of a domain may have begun or ended between these users and these remote people."""

    routing_key = "user.domain_block_changed"
    user_ids: tuple[int, ...]
    person_ids: tuple[int, ...]
    is_continued: bool  # an earlier event about the same change has named these users
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserMuted(Event):
    routing_key = "user.muted"
    user_id: int
    muted_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserUnmuted(Event):
    routing_key = "user.unmuted"
    user_id: int
    muted_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FiltersChanged(Event):
    """A user's muted words or exclusive lists changed, or a muted word expired."""

    routing_key = "user.filters_changed"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TagFollowed(Event):
    """A user followed or unfollowed a hashtag."""

    routing_key = "tag.followed"
    user_id: int
    tag: str  # folded
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FollowChanged(Event):
    """The follower has switched the bell, or has hidden or shown the followed user's reposts."""

    routing_key = "follow.changed"
    follower_id: int
    following_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class GroupMembersChanged(Event):
    """These users have joined or left the group."""

    routing_key = "group.members_changed"
    group_id: int
    user_ids: tuple[int, ...]
    at: datetime


@dataclass(frozen=True, kw_only=True)
class GroupClosed(Event):
    """Only its members read the group from now on."""

    routing_key = "group.closed"
    group_id: int
    at: datetime
