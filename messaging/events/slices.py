"""Events that a service sends to itself, to continue work that is too much for one message."""

from dataclasses import dataclass
from datetime import datetime

from messaging.events.base import Event


@dataclass(frozen=True, kw_only=True)
class RemovalSliced(Event):
    """Tells the tweets service to go on deleting a deleted account's tweets, likes and reposts."""

    routing_key = "tweets.removal_sliced"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class RemainsSliced(Event):
    """Tells the tweets service to process more of a deleted tweet's likes, reposts and replies."""

    routing_key = "tweets.remains_sliced"
    tweet_id: int
    user_id: int  # the deleted tweet's author
    replies_before: int  # replies with this id or greater are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FanOutSliced(Event):
    """Tells the feed service to push an entry to the next slice of its author's followers."""

    routing_key = "feed.sliced"
    action: str  # "push"; a waiting event of an earlier version may have "remove"
    entry_id: int
    author_id: int
    after_id: int  # followers up to this id are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class PullEnded(Event):
    """An event of earlier versions. Queues may still contain it; the feed service ignores it."""

    routing_key = "feed.pull_ended"
    author_id: int
    number: int
    after_id: int | None
    at: datetime


@dataclass(frozen=True, kw_only=True)
class MergeSliced(Event):
    """Tells the feed service to merge a restored author's entries into more timelines."""

    routing_key = "feed.merge_sliced"
    author_id: int
    after_id: int  # followers up to this id are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class AuthorSliced(Event):
    """Tells the search service to hide or unhide more of an author's tweets."""

    routing_key = "search.sliced"
    user_id: int
    after_id: int  # tweets up to this id, in the index's order, are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class IndexableSliced(Event):
    """Tells the search service to add or remove more of a remote person's posts."""

    routing_key = "search.indexable_sliced"
    id: int  # the person's
    before_id: int  # posts with this id or greater are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class AuthorCheckDeferred(Event):
    """Tells the search service to check the authors of these tweets.

    The tweets were indexed without that check, because the accounts service was down.
    """

    routing_key = "search.check_deferred"
    ids: tuple[int, ...]
    user_ids: tuple[int, ...]  # their authors, each once
    at: datetime
    is_remote: bool = False  # they are remote posts, which are not indexed before the check


@dataclass(frozen=True, kw_only=True)
class NotificationsSliced(Event):
    """Tells the notifications service to apply a change to the next slice of notifications.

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
    """Tells the notifications service to notify more voters of a poll's end or edit."""

    routing_key = "notifications.poll_sliced"
    tweet_id: int
    author_id: int
    after_id: int  # voters up to this id are done
    kind: str = "poll"  # the notifications' kind; `edited` for an edit
    keeps_votes: bool = False  # true if the edit has not reset the votes
    at: datetime


@dataclass(frozen=True, kw_only=True)
class FilteringSliced(Event):
    """Tells the notifications service to apply changed muted words to more notifications."""

    routing_key = "notifications.filtering_sliced"
    user_id: int
    before_id: int  # notifications with this id or greater are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class EditSliced(Event):
    """Tells the notifications service to notify more users who reacted to an edited tweet."""

    routing_key = "notifications.edit_sliced"
    tweet_id: int
    before_id: int  # reactions with this entry id or greater are done
    mentioned_ids: tuple[int, ...] = ()  # the users who are notified of a mention
    at: datetime


@dataclass(frozen=True, kw_only=True)
class EntryRemovalSliced(Event):
    """Tells the feed service to remove deleted entries from more timelines.

    The timelines belong to the followers of the author or of the hashtags.
    """

    routing_key = "feed.removal_sliced"
    ids: tuple[int, ...]
    author_id: int | None = None
    tags: tuple[str, ...] = ()
    after_id: int | None = None  # followers up to this id are done
    at: datetime


@dataclass(frozen=True, kw_only=True)
class BuildDeferred(Event):
    """Tells the feed service to build the timeline of a user who has just followed somebody.

    The build is deferred when many such users need a timeline at once.
    """

    routing_key = "feed.build_deferred"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class RestorationDeferred(Event):
    """Tells the feed service to drop the timelines that lack a restored remote person's entries."""

    routing_key = "feed.restoration_deferred"
    user_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class BroadcastSliced(Event):
    """Tells the notifications service to notify these members of a moderator's tweet."""

    routing_key = "broadcast.sliced"
    tweet_id: int
    author_id: int
    user_ids: tuple[int, ...]
    is_reminder: bool = False
    at: datetime


@dataclass(frozen=True, kw_only=True)
class BellSliced(Event):
    """Tells the notifications service to notify more followers who have switched on the bell."""

    routing_key = "notifications.bell_sliced"
    tweet_id: int
    author_id: int
    after_id: int | None  # followers up to this id are done
    is_recheck: bool = False  # the tweet has changed, so only stored notifications are refreshed
    at: datetime


@dataclass(frozen=True, kw_only=True)
class GroupBellDeferred(Event):
    """Tells the notifications service to notify a group's members of its new post."""

    routing_key = "notifications.group_bell_deferred"
    tweet_id: int
    author_id: int
    group_id: int
    at: datetime


@dataclass(frozen=True, kw_only=True)
class GroupReadersSliced(Event):
    """Tells the notifications service to refresh more notifications about a group's posts."""

    routing_key = "notifications.group_readers_sliced"
    group_id: int
    user_ids: tuple[int, ...]  # the recipients; empty for everybody who is no member
    before_id: int | None = None  # posts with this id or greater are done
    after_id: int | None = None  # among the next posts, notifications up to this id are done
    at: datetime
