"""The events that services publish.

Events are facts in the past tense. A field is never removed or renamed. A new field needs a default
for messages of older processes. Events may arrive late, twice and in any order, so a handler that
needs the current state queries it. `messaging.codec` writes and reads them.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import ClassVar


@dataclass(frozen=True, kw_only=True)
class Event:
    routing_key: ClassVar[str]


@dataclass(frozen=True, kw_only=True)
class TweetCreated(Event):
    routing_key = "tweet.created"
    id: int
    user_id: int
    content: str
    parent_id: int | None
    created_at: datetime
    parent_user_id: int | None = None
    quote_of: int | None = None
    quote_user_id: int | None = None  # the quoted tweet's author
    visibility: str = "public"
    mentioned_ids: tuple[int, ...] = ()
    language: str = ""
    has: tuple[str, ...] = ()  # link, media, poll


@dataclass(frozen=True, kw_only=True)
class TweetImported(Event):
    routing_key = "tweet.imported"
    user_id: int
    ids: tuple[int, ...]
    counting_ids: tuple[int, ...]  # earlier tweets that these answer or quote
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetEdited(Event):
    routing_key = "tweet.edited"
    id: int
    user_id: int
    edited_at: datetime
    changed_tags: tuple[str, ...] = ()  # folded hashtags that came or went
    mentioned_ids: tuple[int, ...] = ()  # whom only the new version mentions
    unmentioned_ids: tuple[int, ...] = ()  # whom only the version before mentions


@dataclass(frozen=True, kw_only=True)
class TweetsAmended(Event):
    """These tweets changed without an edit: they lost their pictures, or were completed."""

    routing_key = "tweet.amended"
    ids: tuple[int, ...]
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetDeleted(Event):
    routing_key = "tweet.deleted"
    id: int
    user_id: int
    deleted_at: datetime
    tags: tuple[str, ...] = ()  # of a public tweet, folded
    visibility: str = "public"
    mentioned_ids: tuple[int, ...] = ()  # whom it mentioned or answered
    parent_id: int | None = None
    parent_user_id: int | None = None
    quote_of: int | None = None
    quote_user_id: int | None = None
    deleted_by: str = "author"  # or moderator


@dataclass(frozen=True, kw_only=True)
class TweetLiked(Event):
    routing_key = "tweet.liked"
    tweet_id: int
    user_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetUnliked(Event):
    routing_key = "tweet.unliked"
    tweet_id: int
    user_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PollVoted(Event):
    """A vote was counted, or removed with its account. The choices stay in tweets."""

    routing_key = "poll.voted"
    tweet_id: int
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PollEnded(Event):
    routing_key = "poll.ended"
    tweet_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetReposted(Event):
    routing_key = "tweet.reposted"
    id: int  # the repost's entry id
    tweet_id: int
    user_id: int
    author_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TweetUnreposted(Event):
    routing_key = "tweet.unreposted"
    id: int  # the repost's entry id
    tweet_id: int
    user_id: int
    author_id: int
    at: datetime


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
class UserRestored(Event):
    routing_key = "user.restored"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserLimited(Event):
    """Search, trends and public lists leave a user out, or do so no longer."""

    routing_key = "user.limited"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class StaffActed(Event):
    """A member of staff acted on an account in the admin, outside moderation's queue."""

    routing_key = "staff.acted"
    id: int  # of the action
    user_id: int
    moderator: str  # a username
    kind: str  # suspend, restore, remove or remove_media
    subject_ids: tuple[int, ...] = ()  # the tweets, the pictures, or the suspensions that end
    at: datetime


@dataclass(frozen=True, kw_only=True)
class ModerationDecided(Event):
    """Moderators took, undid or upheld an action that concerns a user."""

    routing_key = "moderation.decided"
    id: int  # of the log's entry
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class UserDeleted(Event):
    routing_key = "user.deleted"
    id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FollowersRemoved(Event):
    """A batch of a deleted account's follows was deleted."""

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
    """The locked account accepts; a `user.followed` is published, too."""

    routing_key = "follow.accepted"
    follower_id: int
    following_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FollowRefused(Event):
    """The locked account refuses, or the follower withdraws the request."""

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
    """A user's muted words changed, or the time of one is up."""

    routing_key = "user.filters_changed"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class TagFollowed(Event):
    """A user follows a hashtag, or follows it no longer."""

    routing_key = "tag.followed"
    user_id: int
    tag: str  # folded
    at: datetime


@dataclass(frozen=True, kw_only=True)
class MediaChanged(Event):
    """Copies of these pictures are outdated: they got new addresses or texts, or were removed."""

    routing_key = "media.changed"
    ids: tuple[int, ...]
    user_id: int  # their owner
    purpose: str  # tweet, avatar or header
    at: datetime


@dataclass(frozen=True, kw_only=True)
class DraftFailed(Event):
    """A scheduled draft was refused at its time."""

    routing_key = "draft.failed"
    id: int
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class DraftFailureCleared(Event):
    """The author changed, posted or deleted a draft that had failed."""

    routing_key = "draft.failure_cleared"
    id: int
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class MarksChanged(Event):
    """For tweets only: a user's bookmarks, pins or muted threads changed. It names no tweet."""

    routing_key = "tweets.marks_changed"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class RemovalSliced(Event):
    """For tweets only: a deleted account may have more tweets, likes and reposts to delete."""

    routing_key = "tweets.removal_sliced"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class RemainsSliced(Event):
    """For tweets only: a deleted tweet has more likes, reposts or replies to process."""

    routing_key = "tweets.remains_sliced"
    tweet_id: int
    user_id: int  # the deleted tweet's author
    replies_before: int  # replies with this id or a greater one are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FanOutSliced(Event):
    """For feed only: the next slice of a large author's followers must get an entry."""

    routing_key = "feed.sliced"
    action: str  # push or remove
    entry_id: int
    author_id: int
    after_id: int  # followers up to this id are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PullEnded(Event):
    """Only earlier versions publish it. Queues may still hold some, which feed ignores."""

    routing_key = "feed.pull_ended"
    author_id: int
    number: int
    after_id: int | None
    at: datetime


@dataclass(frozen=True, kw_only=True)
class MergeSliced(Event):
    """For feed only: more timelines need the entries of a restored author."""

    routing_key = "feed.merge_sliced"
    author_id: int
    after_id: int  # followers up to this id are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class AuthorSliced(Event):
    """For search only: more of an author's tweets must be hidden or shown again."""

    routing_key = "search.sliced"
    user_id: int
    after_id: int  # tweets up to this one, in the index's order, are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class NotificationsSliced(Event):
    """For notifications only: a change concerns more notifications than one message handles.

    They are those that match all ids that are set.
    """

    routing_key = "notifications.sliced"
    user_id: int | None = None  # the recipient
    actor_id: int | None = None
    tweet_id: int | None = None
    group_id: int | None = None
    after: tuple[int, ...] = ()  # the last one that is done: its recipient and its id
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PollSliced(Event):
    """For notifications only: more voters must be notified of a poll's end."""

    routing_key = "notifications.poll_sliced"
    tweet_id: int
    author_id: int
    after_id: int  # voters up to this id are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FilteringSliced(Event):
    """For notifications only: changed muted words concern more of a user's notifications."""

    routing_key = "notifications.filtering_sliced"
    user_id: int
    before_id: int  # this notification and newer ones are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class EditSliced(Event):
    """For notifications only: more users who reacted to an edited tweet must be notified."""

    routing_key = "notifications.edit_sliced"
    tweet_id: int
    before_id: int  # those who reacted by this entry or later ones are done
    mentioned_ids: tuple[int, ...] = ()  # the users who are notified of a mention
    at: datetime


EVENTS: dict[str, type[Event]] = {event.routing_key: event for event in Event.__subclasses__()}
