"""The event handlers of the queue `media`. Most of them revoke access to files.

Slow work runs in other threads, so that it does not delay these handlers.
"""

from collections.abc import Sequence

from django.db.models import Q
from django.utils import timezone

from common.database.transactions import alias
from media.models import Ban, Media, State, held_by
from media.services import bans, changes, claims, link_images, links, releasing
from messaging import events, texts
from messaging.worker import Handler, Worker


def release_from_tweets(batch: Sequence[events.TweetDeleted]) -> None:
    links.release_links([event.id for event in batch])
    texts.erase_previews(alias("media"), [event.id for event in batch])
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
    releasing.release_deleted(tweet_ids)
    if authors := {event.id: event.user_id for event in batch if event.media_ids is None}:
        releasing.release_from_tweets(authors, moderated_ids=moderated_ids)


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


def apply_image_changes(batch: Sequence[events.ImagesChanged]) -> None:
    discarded_ids = [id for event in batch for id in event.discarded_media_ids]
    changes.remove(Media.objects.filter(id__in=discarded_ids))
    ids = [id for event in batch for id in event.media_ids]
    rows = Media.objects.filter(id__in=ids, state=State.READY)
    if rows.update(claimed_at=timezone.now()):  # invalidates concurrent reconciliations
        claims.reconcile(rows)


def release_from_profiles(batch: Sequence[events.UserUpdated]) -> None:
    releasing.release_from_profiles({event.id for event in batch})


def apply_suspensions(batch: Sequence[events.UserSuspended | events.UserRestored]) -> None:
    changes.apply_suspensions({event.id for event in batch})
    link_images.apply_suspensions({event.id for event in batch})
    suspended_ids = {event.id for event in batch if isinstance(event, events.UserSuspended)}
    links.withdraw_unposted(suspended_ids)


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
    events.UserUpdated.routing_key: release_from_profiles,
    events.UserSuspended.routing_key: apply_suspensions,
    events.UserRestored.routing_key: apply_suspensions,
    events.UserDeleted.routing_key: remove_users_media,
}

WORKER = Worker(
    queue="media",
    handlers=HANDLERS,
    retired_keys=(
        events.UserUnfollowed.routing_key,
        events.UserBlocked.routing_key,
        events.DomainBlockChanged.routing_key,
        "user.follows_removed",
    ),
    sorts_by_type=True,
)
