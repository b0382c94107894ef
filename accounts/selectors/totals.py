"""Counts the site's users and tweets."""

from typing import cast

from django.core.cache import cache
from django.db import connections
from django.db.models import Count, Sum

from accounts.models import User
from common.database.transactions import alias, execute

_CACHE_SECONDS = 3600
# The number of disk pages of the user table that PostgreSQL samples. They hold about 10,000 users.
_MAX_SAMPLED_PAGES = 500

_NUM_PAGES_SQL = "SELECT pg_relation_size('accounts_user') / current_setting('block_size')::int"
_SAMPLE_SQL = """
SELECT count(*), coalesce(sum(num_tweets), 0) FROM accounts_user
TABLESAMPLE SYSTEM (%s) REPEATABLE (1) WHERE suspended_at IS NULL AND handle IS NULL
"""


def count_totals() -> dict[str, int]:
    """Counts users and tweets. On a large site it estimates them from a sample of the accounts."""
    return cast(dict[str, int], cache.get_or_set("totals", _count, _CACHE_SECONDS))


def _count() -> dict[str, int]:
    if connections[alias("accounts")].vendor != "postgresql":
        sums = {"num_users": Count("id"), "num_tweets": Sum("num_tweets", default=0)}
        return dict(User.objects.active().local().aggregate(**sums))
    [(pages,)] = execute("accounts", _NUM_PAGES_SQL, [])
    share = min(_MAX_SAMPLED_PAGES / max(pages, 1), 1)
    [(num_users, num_tweets)] = execute("accounts", _SAMPLE_SQL, [100 * share])
    return {"num_users": round(num_users / share), "num_tweets": round(int(num_tweets) / share)}
