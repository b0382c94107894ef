"""The tweets service's event handlers, which update tweet counts and clean up after deletions.

A deleted account can still write until its access token expires. The handler of each tweet, like
and repost therefore checks that the account exists, and deletes the row if it does not. The handler
of `user.deleted` finds the rows that were committed before the deletion.
"""

from collections.abc import Sequence

from common.database.transactions import alias
from grpc_services.clients import accounts, tweet_counts
from grpc_services.clients.tweets import MENTIONED
from grpc_services.domain import link_previews
from hydration.invalidate import Change, drop
from messaging import texts
from messaging.events import (
    GroupPinChanged,
    ImagesChanged,
    LinkPreviewed,
    MarksChanged,
    MediaChanged,
    PolicyChanged,
    PollEnded,
    PollVoted,
    PreviewChanged,
    QuoteAttached,
    QuoteDetached,
    RemainsSliced,
    RemovalSliced,
    TweetCreated,
    TweetDeleted,
    TweetImported,
    TweetLiked,
    TweetReposted,
    TweetUnliked,
    TweetUnreposted,
    UserDeleted,
    UserReclaimed,
    UserRestored,
)
from messaging.worker import Handler, Worker
from tweets import services
from tweets.counting import CountedEvent, increments_of
from tweets.services.auto_deletion import remove_rule_from_before, restart_grace_periods

# Handling one queue message deletes at most this many batches of a deleted account's or tweet's
# rows. A follow-up message at the end of the queue continues the work, so other events never wait
# for more batches than this.
MAX_BATCHES = 2


def count_created(events: Sequence[TweetCreated]) -> None:
    drop(Change(entries=_parent_and_quoted_ids(events)))
    services.file_in_chats([event.id for event in events if event.visibility == MENTIONED])
    deleted_user_ids = _count(events)
    services.remove_tweets([event.id for event in events if event.user_id in deleted_user_ids])
    services.request_previews([event.id for event in events if "link" in event.has])


def count_imported(events: Sequence[TweetImported]) -> None:
    drop(Change(entries=[id for event in events for id in event.counting_ids]))
    _remove_user_rows(sorted(_count(events)))


def count_deleted(events: Sequence[TweetDeleted]) -> None:
    drop(Change(entries=[*(event.id for event in events), *_parent_and_quoted_ids(events)]))
    services.file_in_chats([event.id for event in events if event.visibility == MENTIONED])
    tweet_counts.increment_tweets(increments_of(events))
    services.delete_dependent_rows({event.id: event.user_id for event in events}, MAX_BATCHES)


def continue_tweet_cleanup(events: Sequence[RemainsSliced]) -> None:
    authors = {event.tweet_id: event.user_id for event in events}
    services.delete_dependent_rows(
        authors, MAX_BATCHES, max(event.replies_before for event in events)
    )


def remove_users(events: Sequence[UserDeleted]) -> None:
    _remove_user_rows([event.id for event in events])
    texts.erase_removed_tweets(alias("tweets"), {event.id for event in events})


def continue_user_removal(events: Sequence[RemovalSliced]) -> None:
    _remove_user_rows([event.user_id for event in events])


def check_liked(events: Sequence[TweetLiked]) -> None:
    """Deletes the likes of deleted accounts."""
    drop_liked(events)
    for user_id, tweet_ids in _group_by_deleted_user(events).items():
        services.remove_likes(user_id, tweet_ids)


def check_reposted(events: Sequence[TweetReposted]) -> None:
    """Deletes the reposts of deleted accounts."""
    drop_reposted(events)
    for user_id, tweet_ids in _group_by_deleted_user(events).items():
        services.remove_reposts(user_id, tweet_ids)


def check_voted(events: Sequence[PollVoted]) -> None:
    """Deletes the votes of deleted accounts."""
    drop_liked(events)
    for user_id, tweet_ids in _group_by_deleted_user(events).items():
        services.remove_votes(user_id, tweet_ids)


def store_previews(events: Sequence[LinkPreviewed]) -> None:
    """Stores the link previews one event at a time.

    A batch may contain several previews for one tweet, and any of them may match its current link.
    """
    for event in events:
        services.store_previews({event.tweet_id: link_previews.load(event.preview)})


def delay_auto_deletion(events: Sequence[UserRestored]) -> None:
    restart_grace_periods(user_id__in=[event.id for event in events])


def stop_auto_deletion(events: Sequence[UserReclaimed]) -> None:
    for event in events:
        remove_rule_from_before(event.at, user_id=event.id)


def drop_quotes(events: Sequence[QuoteAttached | QuoteDetached]) -> None:
    drop(Change(entries={id for event in events for id in (event.id, event.quote_of)}))


def drop_changed(
    events: Sequence[PollEnded | PreviewChanged | PolicyChanged | GroupPinChanged],
) -> None:
    drop(Change(entries=[event.tweet_id for event in events]))


def drop_liked(events: Sequence[TweetLiked | TweetUnliked | PollVoted]) -> None:
    """Repeats the writer's cache invalidation, in case the writer crashed after its commit."""
    for event in events:
        drop(Change(entries=[event.tweet_id], viewer=event.user_id))


def drop_reposted(events: Sequence[TweetReposted] | Sequence[TweetUnreposted]) -> None:
    """Does for reposts what `drop_liked` does for likes."""
    for event in events:
        drop(Change(entries=[event.tweet_id, event.id], viewer=event.user_id))


def drop_marks(events: Sequence[MarksChanged]) -> None:
    """Does for bookmarks, pins and muted threads what `drop_liked` does for likes."""
    for user_id in {event.user_id for event in events}:
        drop(Change(marks_of=user_id))


def refresh_media(events: Sequence[MediaChanged]) -> None:
    """Refreshes the copies of media metadata in tweets and profiles.

    Profiles are handled here because the accounts service does not have a worker.
    """
    services.refresh_media({id for event in events if event.purpose == "tweet" for id in event.ids})
    accounts.refresh_profile_images({event.user_id for event in events if event.purpose != "tweet"})


def check_images(events: Sequence[ImagesChanged]) -> None:
    """Catches up with the uploads that changed between their claim and the post's commit."""
    drop(Change(entries=[event.tweet_id for event in events]))
    services.refresh_media({id for event in events for id in event.media_ids})


def _remove_user_rows(user_ids: Sequence[int]) -> None:
    """Deletes up to `MAX_BATCHES` batches of the deleted accounts' rows, and queues the rest.

    This way a large account does not hold up other events, and little work is repeated after a
    crash.
    """
    batches = MAX_BATCHES
    remaining_ids = list(user_ids)
    while remaining_ids and batches:
        if services.remove_user_batch(remaining_ids[0]) or accounts.remove_follows(
            user_id=remaining_ids[0]
        ):
            batches -= 1
        else:
            remaining_ids.pop(0)
    if remaining_ids:
        services.publish_next_removals(remaining_ids)


def _parent_and_quoted_ids(events: Sequence[TweetCreated] | Sequence[TweetDeleted]) -> list[int]:
    """Returns the tweets whose counters of replies and quotes changed."""
    ids = (id for event in events for id in (event.parent_id, event.quote_of))
    return [id for id in ids if id is not None]


def _group_by_deleted_user(
    events: Sequence[TweetLiked | TweetReposted | PollVoted],
) -> dict[int, list[int]]:
    """Returns the ids of the events' tweets by user, for users whose account is deleted."""
    deleted = accounts.find_deleted({event.user_id for event in events})
    return {
        user_id: [event.tweet_id for event in events if event.user_id == user_id]
        for user_id in deleted
    }


def _count(events: Sequence[CountedEvent]) -> set[int]:
    """Updates the tweet counts in the accounts service. Returns the ids of deleted authors."""
    increments = increments_of(events)
    uncounted_ids = {event.user_id for event in events} - {
        increment.user_id for increment in increments
    }
    return tweet_counts.increment_tweets(increments) | accounts.find_deleted(uncounted_ids)


HANDLERS: dict[str, Handler] = {
    "tweet.created": count_created,
    "tweet.imported": count_imported,
    "tweet.deleted": count_deleted,
    "tweet.liked": check_liked,
    "tweet.unliked": drop_liked,
    "poll.voted": check_voted,
    "poll.ended": drop_changed,
    "link.previewed": store_previews,
    "tweet.preview_changed": drop_changed,
    "tweet.policy_changed": drop_changed,
    "tweet.group_pin_changed": drop_changed,
    "tweet.quote_attached": drop_quotes,
    "tweet.quote_detached": drop_quotes,
    "tweet.reposted": check_reposted,
    "tweet.unreposted": drop_reposted,
    "user.deleted": remove_users,
    "user.reclaimed": stop_auto_deletion,
    "user.restored": delay_auto_deletion,
    "tweet.images_changed": check_images,
    "media.changed": refresh_media,
    "tweets.marks_changed": drop_marks,
    "tweets.removal_sliced": continue_user_removal,
    "tweets.remains_sliced": continue_tweet_cleanup,
}

WORKER = Worker(queue="tweet_counters", handlers=HANDLERS)
