"""Events that a service sends to itself, to go on with work that is too much for one message."""

from dataclasses import dataclass
from datetime import datetime

from messaging.events.base import Event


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
    replies_before: int  # replies with this id or greater are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FanOutSliced(Event):
    """For feed only: the next slice of a large author's followers must get an entry."""

    routing_key = "feed.sliced"
    action: str  # push; earlier versions also publish remove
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
    """For feed only: more timelines lack the entries of a restored author."""

    routing_key = "feed.merge_sliced"
    author_id: int
    after_id: int  # followers up to this id are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class AuthorSliced(Event):
    """For search only: more of an author's tweets must be hidden or shown again."""

    routing_key = "search.sliced"
    user_id: int
    after_id: int  # tweets up to this id, in the index's order, are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class AuthorCheckDeferred(Event):
    """For search only: these tweets were indexed while accounts was down."""

    routing_key = "search.check_deferred"
    ids: tuple[int, ...]
    user_ids: tuple[int, ...]  # their authors, each once
    at: datetime


@dataclass(frozen=True, kw_only=True)
class NotificationsSliced(Event):
    """For notifications only: a change concerns more notifications than one message handles.

    The affected notifications match all ids that are set.
    """

    routing_key = "notifications.sliced"
    user_id: int | None = None  # the recipient
    actor_id: int | None = None
    tweet_id: int | None = None
    group_id: int | None = None
    after: tuple[int, ...] = ()  # the recipient and id of the last processed notification
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PollSliced(Event):
    """For notifications only: more voters must be notified of a poll's end or reset."""

    routing_key = "notifications.poll_sliced"
    tweet_id: int
    author_id: int
    after_id: int  # voters up to this id are done
    kind: str = "poll"  # the notifications' kind; `edited` for a reset
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FilteringSliced(Event):
    """For notifications only: changed muted words concern more of a user's notifications."""

    routing_key = "notifications.filtering_sliced"
    user_id: int
    before_id: int  # notifications with this id or greater are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class EditSliced(Event):
    """For notifications only: more users who reacted to an edited tweet must be notified."""

    routing_key = "notifications.edit_sliced"
    tweet_id: int
    before_id: int  # reactions with this entry id or greater are done
    mentioned_ids: tuple[int, ...] = ()  # the users who are notified of a mention
    at: datetime


@dataclass(frozen=True, kw_only=True)
class EntryRemovalSliced(Event):
    """For feed only: more followers of an author or of hashtags may have these deleted entries."""

    routing_key = "feed.removal_sliced"
    ids: tuple[int, ...]
    author_id: int | None = None
    tags: tuple[str, ...] = ()
    after_id: int | None = None  # followers up to this id are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class BuildDeferred(Event):
    """For feed only: one of many users who just followed somebody needs a timeline."""

    routing_key = "feed.build_deferred"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class RenamingSliced(Event):
    """For media only: more of an author's uploads may need new names."""

    routing_key = "media.renaming_sliced"
    user_id: int
    other_ids: tuple[int, ...] = ()  # the other users of blocks; none after a lost follower
    before_id: int  # uploads with this id or greater are done
    at: datetime
