"""The size of the site."""

from typing import cast

from django.core.cache import cache
from django.db.models import Count, Sum

from accounts.models import User

_KEPT_SECONDS = 3600  # counting reads every account


def count_totals() -> dict[str, int]:
    def count() -> dict[str, int]:
        return dict(
            User.objects.active().aggregate(
                num_users=Count("id"), num_tweets=Sum("num_tweets", default=0)
            )
        )

    return cast(dict[str, int], cache.get_or_set("totals", count, _KEPT_SECONDS))
