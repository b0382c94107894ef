"""Turns local events into deliveries. The actions of remote people cause none."""

from collections.abc import Sequence

from federation.models import Actor, Lane, Lookup, SentBlock
from federation.services import pruning, reports
from federation.services.delivery import (
    following,
    hosts,
    likes,
    moves,
    poll_updates,
    publishing,
    queueing,
    quotes,
    relations,
    votes,
    waiting,
)
from federation.services.delivery.publishing import NewEntry
from federation.services.delivery.queueing import Broadcast
from federation.services.remote import download_queue, fill_queue, restricting
from grpc_services.clients import accounts
from messaging import events
from messaging.worker import Handler, Worker


def publish_tweets(batch: Sequence[events.TweetCreated]) -> None:
    publishing.publish_entries(
        {
            event.id: NewEntry(
                event.user_id,
                [*filter(None, (*event.mentioned_ids, event.parent_user_id, event.quote_user_id))],
                event.parent_id or 0,
            )
            for event in batch
            if not event.is_remote
        }
    )


def publish_reposts(batch: Sequence[events.TweetReposted]) -> None:
    publishing.publish_entries(
        {event.id: NewEntry(event.user_id, [event.author_id]) for event in batch}
    )


def sync_likes(batch: Sequence[events.TweetLiked | events.TweetUnliked]) -> None:
    likes.sync({(event.tweet_id, event.user_id): event.author_id for event in batch})


def publish_votes(batch: Sequence[events.PollVoted]) -> None:
    votes.send({(event.tweet_id, event.user_id) for event in batch})
    poll_updates.note_votes({event.tweet_id for event in batch})


def end_polls(batch: Sequence[events.PollEnded]) -> None:
    poll_updates.publish_ends({event.tweet_id: event.at for event in batch})
    fill_queue.queue_ended_polls({event.tweet_id: event.author_id for event in batch})


def publish_edits(batch: Sequence[events.TweetEdited]) -> None:
    for event in batch:
        publishing.change_recipients(event.id, (*event.mentioned_ids, *event.unmentioned_ids))
    publishing.publish_edits({event.id: event.edited_at for event in batch})


def publish_detached(batch: Sequence[events.QuoteDetached]) -> None:
    publishing.publish_edits({event.id: event.at for event in batch}, is_amendment=True)
    quotes.revoke_stamps(batch)


def publish_policies(batch: Sequence[events.PolicyChanged]) -> None:
    """Leaves `updated` as it is, or other servers would show an edit."""
    publishing.publish_edits({event.tweet_id: event.at for event in batch})


def publish_amendments(batch: Sequence[events.TweetsAmended]) -> None:
    for event in batch:
        publishing.publish_edits(dict.fromkeys(event.ids, event.at), is_amendment=True)


def publish_deletions(batch: Sequence[events.TweetDeleted]) -> None:
    publishing.publish_deletions({event.id: event.id for event in batch})
    pruning.forget_reposts([event.id for event in batch if event.is_remote])
    quotes.forget_stamps([event.id for event in batch if event.quote_of])


def publish_undone_reposts(batch: Sequence[events.TweetUnreposted]) -> None:
    publishing.publish_deletions({event.id: event.tweet_id for event in batch})


def publish_profiles(
    batch: Sequence[events.UserUpdated | events.UserSuspended | events.UserRestored],
) -> None:
    user_ids = {event.id for event in batch}
    held_ids = publishing.find_held(user_ids)
    blocks = SentBlock.objects.filter(user_id__in=user_ids, is_withheld=True)
    for user_id in held_ids.union(blocks.values_list("user_id", flat=True).distinct()):
        relations.apply_consent(user_id)
    for user_id in held_ids:
        publishing.publish_profile(user_id)


def publish_profile_images(batch: Sequence[events.MediaChanged]) -> None:
    """Announces images that moderators have removed, or that have new URLs."""
    user_ids = publishing.find_held({event.user_id for event in batch if event.purpose != "tweet"})
    accounts.refresh_profile_images(user_ids)  # the tweets worker may not have done it yet
    for user_id in user_ids:
        publishing.publish_profile(user_id)


def publish_moves(batch: Sequence[events.UserMoved]) -> None:
    for event in batch:
        moves.publish_move(user_id=event.user_id, move_id=event.id)


def forget_users(batch: Sequence[events.UserDeleted]) -> None:
    user_ids = [event.id for event in batch]
    Actor.objects.filter(id__in=user_ids).delete()
    Lookup.objects.filter(user_id__in=user_ids).delete()
    for user_id in user_ids:
        publishing.publish_account_deletion(user_id)


def sync_follows(
    batch: Sequence[events.FollowAccepted | events.FollowRefused | events.UserUnfollowed],
) -> None:
    pairs = {(event.follower_id, event.following_id) for event in batch}
    relations.sync_follows(pairs)
    following.sync(pairs)


def send_follows(batch: Sequence[events.FollowRequested]) -> None:
    following.sync({(event.follower_id, event.following_id) for event in batch})


def sync_blocks(batch: Sequence[events.UserBlocked | events.UserUnblocked]) -> None:
    relations.sync_blocks({(event.blocked_id, event.user_id) for event in batch})


def forward_reports(batch: Sequence[events.ReportForwarded]) -> None:
    reports.forward({event.id: event.user_id for event in batch})


def queue_downloads(batch: Sequence[events.ImagesRequested]) -> None:
    download_queue.queue_posts({event.tweet_id: event.user_id for event in batch})


def queue_next_slices(batch: Sequence[events.DeliverySliced]) -> None:
    for event in batch:
        broadcast = Broadcast(*(getattr(event, name) for name in Broadcast._fields))
        queueing.queue_broadcast(broadcast, event.after_inbox)


def apply_consent(batch: Sequence[events.ConsentSliced]) -> None:
    for user_id in {event.user_id for event in batch}:
        relations.apply_consent(user_id)


def apply_rules(batch: Sequence[events.RulesSliced]) -> None:
    """Continues the pass with the lowest id, because that covers the others."""
    after_id = min(event.after_id for event in batch)
    if not after_id:
        hosts.wake(Lane.objects.all())
        waiting.end_waits_for_rules()
    restricting.apply_rules_after(after_id)


# A batch is handled in this order. Other servers would refuse a follow before the end of a block,
# and would ignore a second repost before the `Undo` of the first.
HANDLERS: dict[str, Handler] = {
    "federation.delivery_sliced": queue_next_slices,
    "user.restored": publish_profiles,
    "user.updated": publish_profiles,
    "user.moved": publish_moves,
    "media.changed": publish_profile_images,
    "user.unblocked": sync_blocks,
    "user.unfollowed": sync_follows,
    "follow.refused": sync_follows,
    "follow.accepted": sync_follows,
    "follow.requested": send_follows,
    "tweet.unreposted": publish_undone_reposts,
    "tweet.created": publish_tweets,
    "tweet.reposted": publish_reposts,
    "tweet.edited": publish_edits,
    "tweet.amended": publish_amendments,
    "tweet.quote_detached": publish_detached,
    "poll.voted": publish_votes,
    "poll.ended": end_polls,
    "tweet.policy_changed": publish_policies,
    "tweet.unliked": sync_likes,
    "tweet.liked": sync_likes,
    "tweet.deleted": publish_deletions,
    "tweet.images_requested": queue_downloads,
    "user.suspended": publish_profiles,
    "user.deleted": forget_users,
    "user.blocked": sync_blocks,
    "report.forwarded": forward_reports,
    "federation.consent_sliced": apply_consent,
    "federation.rules_sliced": apply_rules,
}

WORKER = Worker(
    queue="federation",
    handlers=HANDLERS,
    sorts_by_type=True,
)
