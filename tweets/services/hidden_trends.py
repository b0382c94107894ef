"""Moderators take hashtags out of the trends, and put them back. Moderation logs both."""

from collections.abc import Collection

from django.utils import timezone

from common.db import atomic, on_commit
from common.ids import new_id
from messaging.events import TrendModerated
from messaging.outbox import publish
from tweets import trends
from tweets.models import HiddenTrend


def hide_trend(tag: str, *, moderator: str) -> HiddenTrend:
    """Takes a folded hashtag. Idempotent."""
    with atomic("tweets"):
        hidden, is_new = HiddenTrend.objects.get_or_create(tag=tag)
        if is_new:
            _announce("hide_trend", hidden, moderator)
    return hidden


def show_trends(ids: Collection[int], *, moderator: str) -> None:
    with atomic("tweets"):
        for hidden in HiddenTrend.objects.filter(id__in=ids).order_by("id").select_for_update():
            _announce("show_trend", hidden, moderator)
        HiddenTrend.objects.filter(id__in=ids).delete()


def _announce(kind: str, hidden: HiddenTrend, moderator: str) -> None:
    event = TrendModerated(
        id=new_id(), moderator=moderator, kind=kind, tag=hidden.tag, at=timezone.now()
    )
    publish(event, service="tweets")
    on_commit("tweets", trends.invalidate)
