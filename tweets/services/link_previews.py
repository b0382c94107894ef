"""A tweet's copy of its link preview: see `grpc_services.link_previews`."""

from collections.abc import Collection, Mapping

from django.conf import settings
from django.utils import timezone

from common.db import atomic
from common.errors import no_such
from grpc_services import link_previews
from grpc_services.clients.tweets import Tweet as TweetRecord
from grpc_services.link_previews import LinkPreview
from hydration.invalidate import Change, drop_after_commit
from messaging.events import LinkChanged, PreviewChanged
from messaging.outbox import publish, publish_alone
from tweets import permissions, selectors
from tweets.links import find_link
from tweets.models import Tweet


def announce_links(tweet_ids: Collection[int]) -> None:
    """For new tweets. The worker calls it, so posting pays nothing for previews."""
    if settings.LINK_PREVIEWS and tweet_ids:
        linking = filter(find_link, Tweet.objects.filter(id__in=tweet_ids))
        now = timezone.now()
        publish_alone(*(LinkChanged(tweet_id=one.id, at=now) for one in linking), service="tweets")


def follow_edit(tweet: Tweet, content: str) -> None:
    """In the transaction that gives the locked tweet this content."""
    if not (settings.LINK_PREVIEWS or tweet.link_preview):
        return
    if find_link(tweet, content) != find_link(tweet):
        _write(tweet, None)
        publish(LinkChanged(tweet_id=tweet.id, at=timezone.now()), service="tweets")


def store_previews(previews: Mapping[int, LinkPreview | None]) -> None:
    """By tweet. Ignores the preview of a link that its tweet no longer has."""
    with atomic("tweets"):
        for tweet in Tweet.objects.lock(previews).values():
            preview = previews[tweet.id]
            if preview is None or preview.url == find_link(tweet):
                _write(tweet, preview)


def remove_own_preview(*, tweet_id: int, user_id: int) -> TweetRecord:
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.id != tweet_id:  # a repost
        raise no_such("tweet")
    permissions.edit_tweet.check(user_id=user_id, author_id=tweet.user_id)
    remove_previews([tweet_id])
    return selectors.get_tweet(tweet_id, viewer_id=user_id)


def remove_previews(tweet_ids: Collection[int]) -> None:
    """For good. It also stops a preview that is still being fetched."""
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids).values()
        linking = [tweet for tweet in tweets if tweet.link_preview or find_link(tweet)]
        Tweet.objects.filter(id__in=[one.id for one in linking]).update(is_preview_removed=True)
        for tweet in linking:
            if settings.LINK_PREVIEWS or tweet.link_preview:
                publish(LinkChanged(tweet_id=tweet.id, at=timezone.now()), service="tweets")
            _write(tweet, None)


def _write(tweet: Tweet, preview: LinkPreview | None) -> None:
    copy = link_previews.dump(preview)
    if copy != tweet.link_preview:
        Tweet.objects.filter(id=tweet.id).update(link_preview=copy)
        drop_after_commit("tweets", Change(entries=[tweet.id]))
        publish(PreviewChanged(tweet_id=tweet.id, at=timezone.now()), service="tweets")
