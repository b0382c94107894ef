"""Hides and unhides trending hashtags and tweets. The moderation service logs each action."""

from collections.abc import Collection

from django.utils import timezone

from common.database.transactions import atomic, on_commit
from common.ids import new_id
from messaging.events import TrendModerated
from messaging.outbox import publish
from tweets import trending_tweets, trends
from tweets.models import HiddenTrend, HiddenTrendingTweet


def hide_trend(tag: str, *, moderator: str) -> HiddenTrend:
    """Keeps a folded hashtag out of the trends. Idempotent."""
    with atomic("tweets"):
        row, is_new = HiddenTrend.objects.get_or_create(tag=tag)
        if is_new:
            _publish_action("hide_trend", moderator, tag=row.tag)
    return row


def unhide_trends(ids: Collection[int], *, moderator: str) -> None:
    with atomic("tweets"):
        for row in HiddenTrend.objects.filter(id__in=ids).order_by("id").select_for_update():
            _publish_action("show_trend", moderator, tag=row.tag)
        HiddenTrend.objects.filter(id__in=ids).delete()


def hide_trending_tweet(tweet_id: int, *, moderator: str) -> None:
    """Keeps a tweet out of the trends. Idempotent."""
    with atomic("tweets"):
        if HiddenTrendingTweet.objects.get_or_create(id=tweet_id)[1]:
            _publish_action("hide_trend", moderator, tweet_id=tweet_id)


def unhide_trending_tweets(tweet_ids: Collection[int], *, moderator: str) -> None:
    rows = HiddenTrendingTweet.objects.filter(id__in=tweet_ids)
    with atomic("tweets"):
        for row in rows.order_by("id").select_for_update():
            _publish_action("show_trend", moderator, tweet_id=row.id)
        rows.delete()


def _publish_action(
    kind: str, moderator: str, *, tag: str = "", tweet_id: int | None = None
) -> None:
    event = TrendModerated(
        id=new_id(), moderator=moderator, kind=kind, tag=tag, tweet_id=tweet_id, at=timezone.now()
    )
    publish(event, service="tweets")
    on_commit("tweets", trends.invalidate if tag else trending_tweets.invalidate)
