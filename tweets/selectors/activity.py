"""Counts the site's tweets and their authors by week."""

from datetime import UTC, date, datetime, time, timedelta
from functools import partial
from typing import NamedTuple, cast

from django.core.cache import cache
from django.db.models import Count, Q
from django.utils import timezone

from common.ids import first_id_at
from grpc_services.domain.constants import MENTIONED
from tweets.models import Tweet

NUM_WEEKS = 12
MAX_TWEETS_PER_WEEK = 50_000
# Only deletions change a week that has ended.
_PAST_WEEK_CACHE_SECONDS = 24 * 3600
_CURRENT_WEEK_CACHE_SECONDS = 60


class Week(NamedTuple):
    monday: date
    num_authors: int
    num_tweets: int
    is_capped: bool  # if true, both numbers are lower bounds


def list_weeks() -> list[Week]:
    """Returns the last weeks in UTC, ending with the current one.

    It leaves out direct messages, reposts, imported tweets and other servers' posts.
    """
    today = timezone.now().date()
    weeks = []
    for age in reversed(range(NUM_WEEKS)):
        monday = today - timedelta(days=today.weekday(), weeks=age)
        seconds = _PAST_WEEK_CACHE_SECONDS if age else _CURRENT_WEEK_CACHE_SECONDS
        week = cache.get_or_set(f"activity:{monday}:{age}", partial(_count, monday), seconds)
        weeks.append(cast(Week, week))
    return weeks


def _count(monday: date) -> Week:
    start = datetime.combine(monday, time.min, UTC)
    ids = first_id_at(start), first_id_at(start + timedelta(weeks=1)) - 1
    # The condition and the order are those of the index `tweets_tweet_local`.
    tweets = Tweet.objects.tweets().filter(imported=False, url="", id__range=ids).order_by("-id")
    is_counted = ~Q(visibility=MENTIONED)
    counts = tweets[:MAX_TWEETS_PER_WEEK].aggregate(
        authors=Count("user_id", distinct=True, filter=is_counted),
        tweets=Count("user_id", filter=is_counted),
        rows=Count("user_id"),
    )
    return Week(monday, counts["authors"], counts["tweets"], counts["rows"] == MAX_TWEETS_PER_WEEK)
