"""The event handlers of the queue `media`. Most of them revoke access to files.

To *rename* an upload is to give its files new URLs, so that the old URLs stop working. Slow work
runs in other threads, so that it does not delay these handlers.
"""

from collections import defaultdict
from collections.abc import Sequence

from django.db.models import Q
from django.utils import timezone

from grpc_services.clients import accounts
from media.models import Ban, Media, State, held_by
from media.services import bans, changes, claims, link_images, links, url_rotation
from messaging import events
from messaging.worker import Handler, Worker


def release_from_tweets(batch: Sequence[events.TweetDeleted]) -> None:
    links.release_links([event.id for event in batch])
    moderated_ids = {event.id for event in batch if event.deleted_by == "moderator"}
    tweet_ids = _find_uploads(batch)
    moderated_media_ids = [
        id for event in batch if event.id in moderated_ids for id in event.media_ids or ()
    ]
    bans.remove_and_ban(
        {*moderated_media_ids, *(id for id in tweet_ids if tweet_ids[id] in moderated_ids)}
    )
    for event in batch:
        if event.discarded_media_ids:
            # Skip the uploads that have meanwhile been attached to another tweet.
            is_free = held_by([event.id]) | Q(holder_id=None, former_holder_id=None)
            changes.remove(Media.objects.filter(is_free, id__in=event.discarded_media_ids))
    remote_ids = [id for event in batch if event.is_remote for id in event.media_ids or ()]
    changes.remove(Media.objects.filter(id__in=remote_ids))
    url_rotation.release_deleted(tweet_ids)
    if authors := {event.id: event.user_id for event in batch if event.media_ids is None}:
        url_rotation.release_from_tweets(authors, moderated_ids=moderated_ids)


def _find_uploads(batch: Sequence[events.TweetDeleted]) -> dict[int, int]:
    """Maps the id of each upload of the deleted tweets to its tweet's id.

    It also queries the table, because a waiting event of data format 4 omits the uploads of the
    tweet's earlier versions.
    """
    former_uploads = Media.objects.filter(
        holder_id=None, former_holder_id__in=[event.id for event in batch]
    )
    tweet_ids = {
        id: tweet for id, tweet in former_uploads.values_list("id", "former_holder_id") if tweet
    }
    return tweet_ids | {id: event.id for event in batch for id in event.media_ids or ()}


def refresh_links(batch: Sequence[events.LinkChanged]) -> None:
    links.refresh_links({event.tweet_id for event in batch})


def apply_edits(batch: Sequence[events.TweetEdited]) -> None:
    for event in batch:
        if event.changed_media_ids:
            claims.keep_for_history(event.changed_media_ids, tweet_id=event.id)
            claims.reconcile(Media.objects.filter(id__in=event.changed_media_ids))
    url_rotation.rename_in_tweets(
        {event.id: event.user_id for event in batch if event.unmentioned_ids}
    )


def apply_image_changes(batch: Sequence[events.ImagesChanged]) -> None:
    discarded_ids = [id for event in batch for id in event.discarded_media_ids]
    changes.remove(Media.objects.filter(id__in=discarded_ids))
    ids = [id for event in batch for id in event.media_ids]
    rows = Media.objects.filter(id__in=ids, state=State.READY)
    if rows.update(claimed_at=timezone.now()):  # invalidates concurrent reconciliations
        claims.reconcile(rows)


def rename_after_unfollows(batch: Sequence[events.UserUnfollowed]) -> None:
    url_rotation.rename_for_authors({event.following_id: () for event in batch})


def rename_after_blocks(batch: Sequence[events.UserBlocked]) -> None:
    """Renames the restricted uploads that the two users of each block had shared.

    It makes one pass over each user's uploads, because an import causes many blocks at once.
    """
    other_ids_by_user = defaultdict(set)
    for event in batch:
        other_ids_by_user[event.user_id].add(event.blocked_id)
        other_ids_by_user[event.blocked_id].add(event.user_id)
    url_rotation.rename_for_authors(other_ids_by_user)


def rename_after_domain_blocks(batch: Sequence[events.DomainBlockChanged]) -> None:
    for event in batch:
        if event.person_ids:
            url_rotation.rename_for_authors(dict.fromkeys(event.user_ids, event.person_ids))


def rename_next_slices(batch: Sequence[events.RenamingSliced]) -> None:
    for user_id, other_ids, before_id in {(e.user_id, e.other_ids, e.before_id) for e in batch}:
        url_rotation.rename_slice(user_id, other_ids=other_ids, before_id=before_id)


def release_from_profiles(batch: Sequence[events.UserUpdated]) -> None:
    url_rotation.release_from_profiles({event.id for event in batch})


def apply_suspensions(batch: Sequence[events.UserSuspended | events.UserRestored]) -> None:
    changes.apply_suspensions({event.id for event in batch})
    link_images.apply_suspensions({event.id for event in batch})
    suspended_ids = {event.id for event in batch if isinstance(event, events.UserSuspended)}
    links.withdraw_unposted(suspended_ids)
    for user_id in suspended_ids:
        url_rotation.rename_for_followers(list(accounts.iter_following_ids(user_id)))


def rename_after_deletions(batch: Sequence[events.FollowsRemoved]) -> None:
    url_rotation.rename_for_followers({id for event in batch for id in event.following_ids})


def remove_users_media(batch: Sequence[events.UserDeleted]) -> None:
    user_ids = {event.id for event in batch}
    changes.remove(Media.objects.filter(user_id__in=user_ids))
    Ban.objects.filter(user_id__in=user_ids).delete()
    links.withdraw_unposted(user_ids)
    links.forget_users(user_ids)


HANDLERS: dict[str, Handler] = {
    events.TweetDeleted.routing_key: release_from_tweets,
    events.TweetEdited.routing_key: apply_edits,
    events.ImagesChanged.routing_key: apply_image_changes,
    events.LinkChanged.routing_key: refresh_links,
    events.UserUnfollowed.routing_key: rename_after_unfollows,
    events.FollowsRemoved.routing_key: rename_after_deletions,
    events.UserBlocked.routing_key: rename_after_blocks,
    events.DomainBlockChanged.routing_key: rename_after_domain_blocks,
    events.UserUpdated.routing_key: release_from_profiles,
    events.UserSuspended.routing_key: apply_suspensions,
    events.UserRestored.routing_key: apply_suspensions,
    events.UserDeleted.routing_key: remove_users_media,
}

WORKER = Worker(
    queue="media",
    handlers=HANDLERS,
    sorts_by_type=True,
)
SLICES = Worker(
    queue="media_slices", handlers={events.RenamingSliced.routing_key: rename_next_slices}, batch=20
)
