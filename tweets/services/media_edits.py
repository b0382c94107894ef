"""Edits that add, remove or reorder a tweet's media.

A removed upload keeps its row in `TweetMedia`, because the earlier versions show it. No other tweet
can use the upload until this tweet is deleted.
"""

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress

from django.utils.translation import gettext as _

from common.errors import Invalid, Unavailable
from common.limits.media import MAX_PER_HISTORY
from grpc_services.clients import media
from grpc_services.clients.media import Attachment
from grpc_services.clients.tweets import Tweet as TweetRecord
from tweets.models import Tweet, TweetMedia
from tweets.services.posting import upload_in_use_error

CurrentMedia = Mapping[int, Attachment | None]


def read_attachments(tweet: TweetRecord, media_ids: Sequence[int] | None) -> CurrentMedia:
    """Returns current metadata for the edited tweet's media. Claims the uploads of a new list.

    The metadata is fetched even if the list is unchanged, because an alt text may have been changed
    just before the edit.
    """
    ids = [attachment.id for attachment in tweet.media]
    if media_ids and list(media_ids) != ids:
        attachments = media.claim(media_ids, owner_id=tweet.user_id, purpose="tweet")
        return {attachment.id: attachment for attachment in attachments}
    try:
        return media.get_attachments(ids) if ids else {}
    except Unavailable:  # the event `media.changed` applies any change later
        return {}


def find_new_descriptions(tweet: Tweet, current: CurrentMedia) -> dict[str, object]:
    """Returns the new value of the column `media`, if an alt text has changed."""
    copies = media.load(tweet.media)
    new_copies = media.refresh_copies(copies, current)
    old_alts = {copy.id: copy.alt for copy in copies}
    is_changed = any(copy.alt != old_alts[copy.id] for copy in new_copies)
    return {"media": media.dump(new_copies)} if is_changed else {}


def change_media(
    tweet: Tweet, ids: Sequence[int] | None, current: CurrentMedia
) -> dict[str, object]:
    """Returns the locked tweet's new column `media`, if it changes. `ids=None` keeps the list."""
    copies = media.load(tweet.media)
    if ids is None or list(ids) == [copy.id for copy in copies]:
        return find_new_descriptions(tweet, current)
    by_id = {**current, **{copy.id: copy for copy in media.refresh_copies(copies, current)}}
    attachments = [attachment for id in ids if (attachment := by_id.get(id))]
    if len(attachments) < len(ids):  # another request has just changed the tweet
        raise Invalid.of_field("media_ids", _("has an upload that was just removed; try again"))
    _reserve_uploads(tweet.id, ids)
    return {"media": media.dump(attachments)}


def find_changed_ids(tweet: Tweet, values: Mapping[str, object]) -> tuple[int, ...]:
    """Returns the ids of the uploads that the new column `values` add to the tweet or remove."""
    columns = (tweet.media, str(values.get("media", tweet.media)))
    before, after = ({copy.id for copy in media.load(column)} for column in columns)
    return tuple(sorted(before ^ after))


def keep_for_history(tweet: Tweet, ids: Collection[int]) -> None:
    """Tells the media service to keep the uploads for the edit history. Call after the commit.

    The event `tweet.edited` has the same effect later. Without this call, the audit would report a
    wrong holder while that event waits.
    """
    if ids:
        with suppress(Unavailable):
            media.keep_for_history(ids, tweet_id=tweet.id, visibility=tweet.visibility)


def _reserve_uploads(tweet_id: int, ids: Collection[int]) -> None:
    # Posting inserts in the same order, which prevents deadlocks.
    rows = [TweetMedia(media_id=id, tweet_id=tweet_id) for id in sorted(ids)]
    TweetMedia.objects.bulk_create(rows, ignore_conflicts=True)
    reserved_ids = set(TweetMedia.objects.filter(tweet_id=tweet_id).values_list("pk", flat=True))
    if not reserved_ids.issuperset(ids):
        raise upload_in_use_error()
    if len(reserved_ids) > MAX_PER_HISTORY:
        problem = _(
            "the versions of a tweet may have %(limit)s uploads in all; post a new tweet instead"
        )
        raise Invalid.of_field("media_ids", problem % {"limit": MAX_PER_HISTORY})
