"""Finds the posts that were written while this machine's clock was ahead."""

from collections.abc import Iterator
from datetime import timedelta

from django.conf import settings
from django.db import Error
from django.utils import timezone

from common.ids import MAX_CLOCK_STEP_SECONDS, created_at, first_id_at
from tweets.models import Tweet
from upkeep.doctor.findings import Finding

_MAX_NAMED_POSTS = 5


def check_future_posts() -> Iterator[Finding]:
    if "tweets" not in settings.SERVICES:
        return
    future_id = first_id_at(timezone.now() + timedelta(seconds=MAX_CLOCK_STEP_SECONDS))
    future_tweets = Tweet.objects.filter(id__gte=future_id).order_by("-id")
    try:
        ids = list(future_tweets.values_list("id", flat=True)[:_MAX_NAMED_POSTS])
    except Error:  # the database's own check reports an outage or a missing migration
        return
    if ids:
        paths = ", ".join(f"/t/{id}" for id in ids)
        yield Finding(
            "clock",
            f"posts are dated in the future, up to {created_at(ids[0]):%Y-%m-%d %H:%M} UTC, and "
            f"stay above newer ones until then: {paths}",
            "check the time with `date -u`, and run NTP; if the time is right, wait or delete them",
            is_warning=True,
        )
