"""The handlers of events that cause a notification, or remove its cause.

A handler derives from the events which notifications they may concern, and `services.refresh`
brings these in line with the current state in the tweets and accounts services. So it does not
matter whether an event comes late, twice or out of order.
"""

import time
from collections.abc import Sequence

from django.conf import settings

from common.ids import first_id_at
from common.observability.metrics import NOTIFICATION_LAG
from grpc_services.clients import accounts, mails
from messaging.events import (
    BellSliced,
    BroadcastSliced,
    ChatRead,
    DomainBlockChanged,
    DraftFailed,
    DraftFailureCleared,
    EditSliced,
    FilteringSliced,
    FiltersChanged,
    FollowAccepted,
    FollowRefused,
    FollowRequested,
    GroupBellDeferred,
    GroupClosed,
    GroupMembersChanged,
    GroupReadersSliced,
    ModerationDecided,
    NotificationsSliced,
    PollEnded,
    PollSliced,
    PreviewChanged,
    QuoteAttached,
    QuoteDetached,
    ReportsClosed,
    TweetCreated,
    TweetDeleted,
    TweetEdited,
    TweetLiked,
    TweetReposted,
    TweetUnliked,
    TweetUnreposted,
    UserBlocked,
    UserDeleted,
    UserFollowed,
    UserMuted,
    UserRestored,
    UserSuspended,
    UserUnblocked,
    UserUnfollowed,
    UserUnmuted,
)
from messaging.worker import Handler, Worker
from notifications import selectors, services
from notifications.expected import NO_SUBJECT, Key, keys_of
from notifications.models import State
from notifications.services.writing import delete_older

# The number of events in a batch. A recipient's inbox is locked once for each batch.
BATCH_SIZE = 1000


def notify_of_posts(events: Sequence[TweetCreated]) -> None:
    services.refresh(key for event in events for key in keys_of(event))
    services.ring_bells(
        {event.id: event.user_id for event in events if services.should_ring(event)}
    )
    services.queue_group_bells(events)
    now = time.time()
    for event in events:
        NOTIFICATION_LAG.observe(max(now - event.created_at.timestamp(), 0.0))


def ring_more_bells(events: Sequence[BellSliced]) -> None:
    for event in events:
        services.handle_bell_slice(event)


def ring_group_bells(events: Sequence[GroupBellDeferred]) -> None:
    for event in events:
        services.ring_group_bell(event)


def apply_group_readers(events: Sequence[GroupMembersChanged] | Sequence[GroupClosed]) -> None:
    """Hides and shows notifications about group posts, so that unread counts match the lists."""
    for event in events:
        user_ids = event.user_ids if isinstance(event, GroupMembersChanged) else ()
        first_slice = GroupReadersSliced(group_id=event.group_id, user_ids=user_ids, at=event.at)
        services.refresh_group_readers(first_slice)


def apply_more_group_readers(events: Sequence[GroupReadersSliced]) -> None:
    for event in events:
        services.refresh_group_readers(event)


def notify_of_broadcasts(events: Sequence[BroadcastSliced]) -> None:
    """Uses the kind of the bell, so that a member who has the bell gets only one notification."""
    for event in events:
        keys = [Key(id, "post", event.tweet_id, event.author_id) for id in event.user_ids]
        if event.is_reminder:
            delete_older(keys, before_id=first_id_at(event.at), states=[State.SHOWN])
        services.refresh(keys)


def notify_of_edits(events: Sequence[TweetEdited]) -> None:
    """Notifies newly mentioned users, and deletes the notifications of removed mentions.

    Mentions from the tweet's earlier versions are refreshed only if their notification still
    exists, so that pruned notifications do not reappear. They need a refresh because the edit may
    have added or removed a muted word.
    """
    mention_keys = [
        Key(user_id, "mention", event.id, event.user_id)
        for event in events
        for user_id in event.mentioned_ids
    ]
    services.refresh([*mention_keys, *selectors.find_addressed({event.id for event in events})])
    services.recheck_bells({event.id for event in events})
    for event in events:
        before_id = first_id_at(event.edited_at)
        services.notify_of_edit(event.id, before_id=before_id, mentioned_ids=event.mentioned_ids)
        if event.poll_round or event.changes_question:
            services.notify_of_poll(
                event.id, author_id=event.user_id, is_edit=True, keeps_votes=not event.poll_round
            )


def refresh_previewed(events: Sequence[PreviewChanged]) -> None:
    """Rechecks the tweets' notifications, because a link preview may have a muted word."""
    services.refresh(selectors.find_addressed({event.tweet_id for event in events}))
    services.recheck_bells({event.tweet_id for event in events})


def notify_of_attached(events: Sequence[QuoteAttached]) -> None:
    """Notifies the quoted author. That replaces the notification of a mention in the same post."""
    keys = [Key(event.quote_user_id, "quote", event.id, event.user_id) for event in events]
    services.refresh([*keys, *selectors.find_addressed({event.id for event in events})])


def forget_detached(events: Sequence[QuoteDetached]) -> None:
    """Deletes the quoted author's notification, and that of the quoter about an edit."""
    quote_keys = [Key(event.quote_user_id, "quote", event.id, event.user_id) for event in events]
    edit_keys = [
        Key(event.user_id, "edited", event.quote_of, event.quote_user_id) for event in events
    ]
    services.refresh([*quote_keys, *selectors.filter_stored(edit_keys)])


def notify_of_polls(events: Sequence[PollEnded]) -> None:
    for event in events:
        services.notify_of_poll(event.tweet_id, author_id=event.author_id)


def notify_more_voters(events: Sequence[PollSliced]) -> None:
    for event in events:
        services.notify_of_poll(
            event.tweet_id,
            author_id=event.author_id,
            after_id=event.after_id,
            is_edit=event.kind == "edited",
            keeps_votes=event.keeps_votes,
        )


def mark_chats_read(events: Sequence[ChatRead]) -> None:
    sorted_events = sorted(events, key=lambda event: event.up_to)
    positions = {(event.user_id, event.chat_id): event.up_to for event in sorted_events}
    for (user_id, chat_id), up_to in positions.items():
        services.mark_chat_read(user_id=user_id, chat_id=chat_id, up_to=up_to)


def refresh_drafts(events: Sequence[DraftFailed] | Sequence[DraftFailureCleared]) -> None:
    services.refresh(
        Key(event.user_id, "draft_failed", event.id, event.user_id) for event in events
    )


def forget_tweets(events: Sequence[TweetDeleted]) -> None:
    services.refresh_about({event.id for event in events})
    edit_keys = [
        Key(event.user_id, "edited", tweet_id, author_id)
        for event in events
        for tweet_id, author_id in (
            (event.parent_id, event.parent_user_id),
            (event.quote_of, event.quote_user_id),
        )
        if tweet_id is not None and author_id is not None
    ]
    services.refresh(selectors.filter_stored(edit_keys))


def refresh_likes(events: Sequence[TweetLiked] | Sequence[TweetUnliked]) -> None:
    services.refresh(
        Key(event.author_id, "like", event.tweet_id, event.user_id) for event in events
    )


def refresh_reposts(events: Sequence[TweetReposted] | Sequence[TweetUnreposted]) -> None:
    """Refreshes the notifications of reposts.

    Undoing a repost also deletes the reposter's notification that the tweet was edited.
    """
    services.refresh(
        Key(event.author_id, "repost", event.tweet_id, event.user_id) for event in events
    )
    edit_keys = [Key(event.user_id, "edited", event.tweet_id, event.author_id) for event in events]
    services.refresh(selectors.filter_stored(edit_keys))


def refresh_follows(
    events: Sequence[UserFollowed | UserUnfollowed]
    | Sequence[FollowRequested | FollowRefused | FollowAccepted],
) -> None:
    """Refreshes the notifications of follows, and of tweets whose visibility depends on them."""
    follows = [
        Key(event.following_id, "follow", NO_SUBJECT, event.follower_id)
        for event in events
        if isinstance(event, UserFollowed | UserUnfollowed)
    ]
    requests = [
        Key(event.following_id, "follow_request", event.follower_id, event.follower_id)
        for event in events
    ]
    pairs = {(event.follower_id, event.following_id) for event in events}
    services.refresh([*follows, *requests, *selectors.find_between(pairs)])
    services.recheck_bells_between(pairs)


def notify_of_acceptances(events: Sequence[FollowAccepted]) -> None:
    """Notifies the requester. The user who accepts is not notified of the new follower."""
    acceptances = [
        Key(event.follower_id, "follow_accepted", event.following_id, event.following_id)
        for event in events
    ]
    follows = [Key(event.following_id, "follow", NO_SUBJECT, event.follower_id) for event in events]
    services.refresh([*acceptances, *follows], dropped=[*follows, *_find_automatic(acceptances)])
    refresh_follows(events)


def _find_automatic(acceptances: Sequence[Key]) -> list[Key]:
    """Returns the acceptances by unlocked remote accounts, whose servers accept everybody."""
    if not settings.FEDERATES:
        return []
    users = accounts.get_users({key.actor_id for key in acceptances})
    unlocked_ids = {id for id, user in users.items() if user.url and not user.locked}
    return [key for key in acceptances if key.actor_id in unlocked_ids]


def notify_of_decisions(events: Sequence[ModerationDecided]) -> None:
    """Notifies users of moderators' decisions about them.

    The recipient is also stored as the actor, because moderators stay anonymous. The result of an
    appeal is also mailed, unless its notification exists, which shows that the event is repeated.
    """
    results = {event.id: event for event in events if event.step in ("grant", "uphold")}
    for event in results.values():
        if not selectors.has_decision(user_id=event.user_id, entry_id=event.id):
            mails.mail_appeal_result(user_id=event.user_id, is_granted=event.step == "grant")
    services.refresh(Key(event.user_id, "moderation", event.id, event.user_id) for event in events)


def notify_reporters(events: Sequence[ReportsClosed]) -> None:
    services.refresh(
        Key(id, "report", event.id, id) for event in events for id in event.reporter_ids
    )


def refresh_between(events: Sequence[UserBlocked] | Sequence[UserUnblocked]) -> None:
    for event in events:
        services.refresh_caused_by_actor(event.user_id, user_id=event.blocked_id)
        services.refresh_caused_by_actor(event.blocked_id, user_id=event.user_id)


def apply_blocks(events: Sequence[UserBlocked]) -> None:
    """Refreshes both users' notifications, and revokes an accepted notification request."""
    services.forget_acceptances({(event.user_id, event.blocked_id) for event in events})
    refresh_between(events)


def apply_domain_blocks(events: Sequence[DomainBlockChanged]) -> None:
    for event in events:
        services.refresh_among(user_ids=event.user_ids, actor_ids=event.person_ids)


def refresh_muted(events: Sequence[UserMuted] | Sequence[UserUnmuted]) -> None:
    for event in events:
        services.refresh_caused_by_actor(event.muted_id, user_id=event.user_id)


def refresh_filtered(events: Sequence[FiltersChanged]) -> None:
    for user_id in {event.user_id for event in events}:
        services.refresh_filtered(user_id)


def refresh_more_filtered(events: Sequence[FilteringSliced]) -> None:
    for event in events:
        services.refresh_filtered(event.user_id, before_id=event.before_id)


def refresh_caused(events: Sequence[UserSuspended] | Sequence[UserRestored]) -> None:
    for event in events:
        services.refresh_caused_by_actor(event.id)


def forget_users(events: Sequence[UserDeleted]) -> None:
    for event in events:
        services.delete_received(event.id)
        services.refresh_caused_by_actor(event.id)


def handle_next_slice(events: Sequence[NotificationsSliced]) -> None:
    """Continues a change that affects too many notifications for one queue message."""
    for event in events:
        if event.tweet_id is not None:
            services.refresh_about([event.tweet_id])
        elif event.group_id is not None:
            user_id, before_id = event.after
            services.drop_older(user_id=user_id, group_id=event.group_id, before_id=before_id)
        elif event.actor_id is not None:
            services.refresh_caused_by_actor(
                event.actor_id, user_id=event.user_id, after=event.after
            )
        elif event.user_id is not None:
            services.delete_received(event.user_id)


def notify_more_of_edits(events: Sequence[EditSliced]) -> None:
    for event in events:
        services.notify_of_edit(
            event.tweet_id, before_id=event.before_id, mentioned_ids=event.mentioned_ids
        )


HANDLERS: dict[str, Handler] = {
    "tweet.created": notify_of_posts,
    "tweet.edited": notify_of_edits,
    "tweet.deleted": forget_tweets,
    "tweet.preview_changed": refresh_previewed,
    "tweet.quote_attached": notify_of_attached,
    "tweet.quote_detached": forget_detached,
    "poll.ended": notify_of_polls,
    "tweet.liked": refresh_likes,
    "tweet.unliked": refresh_likes,
    "tweet.reposted": refresh_reposts,
    "tweet.unreposted": refresh_reposts,
    "chat.read": mark_chats_read,
    "draft.failed": refresh_drafts,
    "draft.failure_cleared": refresh_drafts,
    "user.followed": refresh_follows,
    "user.unfollowed": refresh_follows,
    "follow.requested": refresh_follows,
    "follow.refused": refresh_follows,
    "follow.accepted": notify_of_acceptances,
    "user.blocked": apply_blocks,
    "user.unblocked": refresh_between,
    "user.domain_block_changed": apply_domain_blocks,
    "user.muted": refresh_muted,
    "user.unmuted": refresh_muted,
    "user.filters_changed": refresh_filtered,
    "group.members_changed": apply_group_readers,
    "group.closed": apply_group_readers,
    "user.suspended": refresh_caused,
    "user.restored": refresh_caused,
    "moderation.decided": notify_of_decisions,
    "reports.closed": notify_reporters,
    "user.deleted": forget_users,
    "notifications.sliced": handle_next_slice,
    "notifications.poll_sliced": notify_more_voters,
    "notifications.filtering_sliced": refresh_more_filtered,
    "notifications.edit_sliced": notify_more_of_edits,
    "notifications.bell_sliced": ring_more_bells,
    "notifications.group_bell_deferred": ring_group_bells,
    "notifications.group_readers_sliced": apply_more_group_readers,
}

WORKER = Worker(
    queue="notifications",
    handlers=HANDLERS,
    batch=BATCH_SIZE,
    sorts_by_type=True,
)
# This queue stays separate, because events may wait in it during an upgrade.
BROADCASTS = Worker(
    queue="broadcasts", handlers={"broadcast.sliced": notify_of_broadcasts}, batch=1
)
