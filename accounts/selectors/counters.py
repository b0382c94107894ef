"""Reads the users' stored counters, and finds drift: counters that disagree with the rows."""

from collections.abc import Sequence

from django.db.models import Count, Q

from accounts import models
from accounts.selectors.relations.follows import Side
from common.drift import Drift, find_drift
from common.http.pagination import Page, cut_page


def find_follow_drift(*, after_id: int = 0, limit: int = 1000) -> Page[Drift]:
    """Compares the follow counters of a page of users with the rows, in three queries.

    `limit` is the number of users to check. Pass the page's `next` as `after_id` to continue. A
    follow that commits between the queries looks like drift, so `services.repair_follow_counters`
    rechecks under a lock.
    """
    users = models.User.objects.filter(id__gt=after_id).order_by("id")
    page = cut_page(list(users[: limit + 1]), limit, key=lambda user: user.id)
    return Page(follow_drift(page.items), page.next)


def follow_drift(users: Sequence[models.User]) -> list[Drift]:
    ids = [user.id for user in users]
    actual_counts = {
        "num_followers": _count_by("following_id", ids),
        "num_following": _count_by("follower_id", ids),
    }
    return find_drift("user", users, actual_counts)


def list_num_tweets(*, after_id: int, limit: int) -> list[tuple[int, int]]:
    """Returns the user ids above `after_id`, each with its stored `num_tweets`."""
    users = models.User.objects.filter(id__gt=after_id).order_by("id")
    return list(users.values_list("id", "num_tweets")[:limit])


def _count_by(side: Side, ids: Sequence[int]) -> dict[int, int]:
    rows = models.Follow.objects.filter(Q((f"{side}__in", ids))).order_by()
    return dict(rows.values_list(side).annotate(Count("id")))
