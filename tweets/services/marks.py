"""A user's own marks on tweets: bookmarks, pins and muted threads. Marking is idempotent.

Users can also remove their marks from tweets that they may no longer see.

Nobody else sees bookmarks and mutes, so their event does not identify the tweet. It only makes the
worker repeat the invalidation of the user's cached marks.
"""

from collections.abc import Mapping
from dataclasses import replace
from types import MappingProxyType

from django.utils import timezone

from common.database.transactions import atomic, lock, with_new_id
from common.errors import no_such
from common.limits.counts import MAX_PINNED
from grpc_services.clients.tweets import Tweet as TweetRecord
from hydration.invalidate import Change, drop_after_commit
from messaging.events import MarksChanged
from messaging.outbox import publish
from tweets import permissions, selectors
from tweets.models import Bookmark, Pin, ThreadMute, Tweet


def bookmark(*, tweet_id: int, user_id: int, folder: str | None = None) -> TweetRecord:
    """Bookmarks the tweet, or moves the bookmark to `folder`. An empty name means no folder."""
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    values = {} if folder is None else {"folder": folder}
    _mark(Bookmark, tweet.id, user_id, values, locks_tweet=tweet.user_id == user_id)
    return replace(tweet, bookmarked=True)


def bookmark_imported(tweet_id: int, folder: str, *, user_id: int) -> None:
    """Imports a bookmark. An existing folder is kept, since it may be newer than the archive."""
    in_folder = Bookmark.objects.filter(user_id=user_id, tweet_id=tweet_id).exclude(folder="")
    is_moved = folder and not in_folder.exists()
    bookmark(tweet_id=tweet_id, user_id=user_id, folder=folder if is_moved else None)


def remove_bookmark(*, tweet_id: int, user_id: int) -> TweetRecord | None:
    target = selectors.find_marked(tweet_id, viewer_id=user_id)
    _unmark(Bookmark, target.id, user_id)
    return target.record and replace(target.record, bookmarked=False)


def pin(*, tweet_id: int, user_id: int) -> TweetRecord:
    """Pins one of the user's own tweets to their profile. At most `MAX_PINNED` can be pinned."""
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    permissions.pin_tweet.check(user_id=user_id, author_id=tweet.user_id)
    permissions.pin_to_profile.check(is_in_group=bool(tweet.group_id))
    _mark(Pin, tweet.id, user_id, locks_tweet=True)
    return replace(tweet, pinned=True)


def pin_imported(pin_ids: Mapping[int, int], *, user_id: int) -> None:
    """Pins as many of the user's new tweets as there is room for, in the import's transaction.

    `pin_ids` has the id of each pin by its tweet's id.
    """
    if pin_ids:
        lock("tweets", f"pins of {user_id}")
        free_slots = max(MAX_PINNED - Pin.objects.filter(user_id=user_id).count(), 0)
        Pin.objects.bulk_create(
            Pin(id=id, user_id=user_id, tweet_id=tweet_id)
            for tweet_id, id in [*pin_ids.items()][:free_slots]
        )
        _publish_marks_changed(user_id)


def unpin(*, tweet_id: int, user_id: int) -> TweetRecord | None:
    target = selectors.find_marked(tweet_id, viewer_id=user_id)
    _unmark(Pin, target.id, user_id)
    return target.record and replace(target.record, pinned=False)


def mute_thread(*, tweet_id: int, user_id: int) -> TweetRecord:
    """Ends the notifications that the user gets from the tweet's whole thread."""
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    _mark(ThreadMute, tweet.root_id or tweet.id, user_id)
    return replace(tweet, muted=True)


def unmute_thread(*, tweet_id: int, user_id: int) -> TweetRecord | None:
    target = selectors.find_marked(tweet_id, viewer_id=user_id)
    _unmark(ThreadMute, target.root_id, user_id)
    return target.record and replace(target.record, muted=False)


def _mark(
    model: type[Bookmark | Pin | ThreadMute],
    tweet_id: int,
    user_id: int,
    values: Mapping[str, str] = MappingProxyType({}),
    *,
    locks_tweet: bool = False,
) -> None:
    """Stores the mark. With `locks_tweet`, the tweet cannot be deleted at the same time.

    An author's pin or bookmark needs that, because it keeps the tweet from automatic deletion.
    """

    def write(id: int) -> None:
        with atomic("tweets"):
            if locks_tweet and not Tweet.objects.lock([tweet_id]):
                raise no_such("tweet")
            if model is Pin:
                _check_pin(tweet_id, user_id)
            _, is_new = model.objects.update_or_create(
                user_id=user_id,
                tweet_id=tweet_id,
                defaults=values,
                create_defaults={"id": id, **values},
            )
            if is_new:
                _publish_marks_changed(user_id)

    with_new_id(write, model=model)


def _check_pin(tweet_id: int, user_id: int) -> None:
    """Checks the limit of pins under a lock per user, so that concurrent requests count all."""
    lock("tweets", f"pins of {user_id}")
    other_pins = Pin.objects.filter(user_id=user_id).exclude(tweet_id=tweet_id)
    permissions.pin_one_more.check(num_pinned=other_pins.count(), limit=MAX_PINNED)


def _unmark(model: type[Bookmark | Pin | ThreadMute], tweet_id: int, user_id: int) -> None:
    with atomic("tweets"):
        if model.objects.filter(user_id=user_id, tweet_id=tweet_id).delete()[0]:
            _publish_marks_changed(user_id)


def _publish_marks_changed(user_id: int) -> None:
    drop_after_commit("tweets", Change(marks_of=user_id))
    publish(MarksChanged(user_id=user_id, at=timezone.now()), service="tweets")
