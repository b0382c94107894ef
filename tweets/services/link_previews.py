"""A tweet's copy of its link preview: see `grpc_services.domain.link_previews`."""

from collections.abc import Collection, Mapping
from copy import copy

from django.conf import settings
from django.utils import timezone

from common.database.transactions import atomic
from common.errors import no_such
from grpc_services.clients.tweets import Tweet as TweetRecord
from grpc_services.domain import link_previews
from grpc_services.domain.link_previews import LinkPreview
from hydration.invalidate import Change, drop_after_commit
from messaging.events import LinkChanged, PreviewChanged
from messaging.outbox import publish, publish_alone
from tweets import permissions, selectors
from tweets.models import Tweet
from tweets.text.links import find_links


def request_previews(tweet_ids: Collection[int]) -> None:
    """Requests previews for new tweets. The worker calls it, so previews don't slow posting."""
    if settings.LINK_PREVIEWS and tweet_ids:
        tweets = filter(find_links, Tweet.objects.filter(id__in=tweet_ids))
        now = timezone.now()
        publish_alone(
            *(LinkChanged(tweet_id=tweet.id, at=now) for tweet in tweets), service="tweets"
        )


def update_preview_after_edit(tweet: Tweet, *, content: str, media: str) -> None:
    """Drops an outdated preview and requests a new one, in the edit's transaction."""
    if not (settings.LINK_PREVIEWS or tweet.link_preview):
        return
    edited_tweet = copy(tweet)
    edited_tweet.content, edited_tweet.media = content, media
    before, after = find_links(tweet), find_links(edited_tweet)
    if before == after:
        return
    current_preview = link_previews.load(tweet.link_preview)
    num_tried = (
        before.index(current_preview.url) + 1
        if current_preview and current_preview.url in before
        else None
    )
    if before[:num_tried] != after[:num_tried]:
        _write(tweet, None)
    publish(LinkChanged(tweet_id=tweet.id, at=timezone.now()), service="tweets")


def store_previews(previews: Mapping[int, LinkPreview | None]) -> None:
    """Stores the previews, keyed by tweet id. Ignores previews of links that an edit removed."""
    with atomic("tweets"):
        for tweet in Tweet.objects.lock(previews).values():
            preview = previews[tweet.id]
            if preview is None or _should_store(preview, tweet):
                _write(tweet, preview)


def _should_store(preview: LinkPreview, tweet: Tweet) -> bool:
    """Returns whether the tweet contains the link, and no preceding link has a stored preview."""
    urls, current_preview = find_links(tweet), link_previews.load(tweet.link_preview)
    return preview.url in urls and not (
        current_preview and current_preview.url in urls[: urls.index(preview.url)]
    )


def remove_own_preview(*, tweet_id: int, user_id: int) -> TweetRecord:
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.id != tweet_id:  # a repost
        raise no_such("tweet")
    permissions.edit_tweet.check(user_id=user_id, author_id=tweet.user_id)
    remove_previews([tweet_id])
    return selectors.get_tweet(tweet_id, viewer_id=user_id)


def remove_previews(tweet_ids: Collection[int]) -> None:
    """Removes the previews permanently, including previews that are still being fetched."""
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids).values()
        decline_previews([tweet for tweet in tweets if tweet.link_preview or find_links(tweet)])


def decline_previews(tweets: Collection[Tweet]) -> None:
    """Removes the previews permanently. The caller has locked the tweets."""
    Tweet.objects.filter(id__in=[tweet.id for tweet in tweets]).update(is_preview_removed=True)
    for tweet in tweets:
        if settings.LINK_PREVIEWS or tweet.link_preview:
            publish(LinkChanged(tweet_id=tweet.id, at=timezone.now()), service="tweets")
        _write(tweet, None)
        tweet.is_preview_removed, tweet.link_preview = True, ""


def _write(tweet: Tweet, preview: LinkPreview | None) -> None:
    stored = link_previews.dump(preview)
    if stored != tweet.link_preview:
        Tweet.objects.filter(id=tweet.id).update(link_preview=stored)
        drop_after_commit("tweets", Change(entries=[tweet.id]))
        publish(PreviewChanged(tweet_id=tweet.id, at=timezone.now()), service="tweets")
