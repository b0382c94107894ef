"""Updates `num_tweets` and `last_tweeted_on`, and repairs the tweet and follow counters."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from datetime import date, timedelta

import orjson
from django.db import connections
from django.db.models import F
from django.db.models.expressions import Combinable
from django.db.models.functions import Coalesce, Greatest
from django.utils import timezone

from accounts import selectors
from accounts.models import TweetCount, User
from common.database.transactions import alias, atomic, execute, prune
from common.drift import Drift
from grpc_services.clients.tweet_counts import TweetIncrement

# Idempotency keys are kept for longer than any event can take to arrive.
KEY_RETENTION = timedelta(days=90)

# The dates for `last_tweeted_on` are passed as a JSON object keyed by user id, which is cheaper
# than joining a fourth array.
_COUNT_SQL = """
WITH known AS (
    SELECT id FROM accounts_user WHERE id = ANY(%s) ORDER BY id FOR NO KEY UPDATE
), counted AS (
    INSERT INTO accounts_tweetcount (key, user_id, delta, at)
    SELECT key, user_id, delta, %s
    FROM unnest(%s, %s, %s) AS asked (key, user_id, delta) JOIN known ON known.id = user_id
    ORDER BY key
    ON CONFLICT (key) DO NOTHING
    RETURNING user_id, delta
), summed AS (
    UPDATE accounts_user SET num_tweets = num_tweets + change,
        last_tweeted_on = greatest(last_tweeted_on, (%s::jsonb ->> id::text)::date)
    FROM (SELECT user_id, sum(delta) AS change FROM counted GROUP BY user_id) AS changes
    WHERE id = user_id
)
SELECT id FROM known
"""


def increment_tweets(increments: Iterable[TweetIncrement]) -> set[int]:
    """Applies each increment once per idempotency key. Returns the ids of unknown users.

    The key of an unknown user's increment is not recorded.
    """
    by_key: dict[str, TweetIncrement] = {}
    for increment in increments:
        by_key.setdefault(increment.idempotency_key, increment)
    if not by_key:
        return set()
    is_postgresql = connections[alias("accounts")].vendor == "postgresql"
    count = _count_on_postgresql if is_postgresql else _count_on_sqlite
    return {increment.user_id for increment in by_key.values()} - count(by_key)


def _count_on_postgresql(by_key: Mapping[str, TweetIncrement]) -> set[int]:
    """Applies the increments in one atomic statement. Returns the ids of existing users.

    It locks the users in order of id, as `UserQuerySet.lock` does, then the keys in sorted order,
    so statements with the same users or keys cannot deadlock.
    """
    keys = list(by_key)
    user_ids = [increment.user_id for increment in by_key.values()]
    deltas = [increment.delta for increment in by_key.values()]
    days = orjson.dumps(_find_days(by_key.values()), option=orjson.OPT_NON_STR_KEYS).decode()
    rows = execute("accounts", _COUNT_SQL, [user_ids, timezone.now(), keys, user_ids, deltas, days])
    return {id for (id,) in rows}


def _count_on_sqlite(by_key: Mapping[str, TweetIncrement]) -> set[int]:
    """Applies the increments in several statements. Returns the ids of existing users.

    This is safe because SQLite serializes transactions.
    """
    with atomic("accounts"):
        user_ids = {increment.user_id for increment in by_key.values()}
        existing_ids = set(User.objects.filter(id__in=user_ids).values_list("id", flat=True))
        stored_keys = TweetCount.objects.filter(key__in=by_key).values_list("key", flat=True)
        used_keys = set(stored_keys)
        counts = [
            TweetCount(key=key, user_id=increment.user_id, delta=increment.delta)
            for key, increment in by_key.items()
            if key not in used_keys and increment.user_id in existing_ids
        ]
        TweetCount.objects.bulk_create(counts)
        deltas: Counter[int] = Counter()
        days = _find_days(by_key.values())
        for count in counts:
            deltas[count.user_id] += count.delta
        for user_id, delta in deltas.items():
            User.objects.filter(id=user_id).update(
                num_tweets=F("num_tweets") + delta, last_tweeted_on=_later_day(days.get(user_id))
            )
    return existing_ids


def _find_days(increments: Iterable[TweetIncrement]) -> dict[int, date]:
    """Returns the day of each user's newest tweet among the increments."""
    return dict(
        sorted(
            (increment.user_id, increment.tweeted_on)
            for increment in increments
            if increment.tweeted_on
        )
    )


def _later_day(day: date | None) -> Combinable:
    """Returns an expression for the later of `day` and the stored day.

    Events can arrive out of order. Without `Coalesce`, SQLite would yield null for a first tweet.
    """
    stored = F("last_tweeted_on")
    return stored if day is None else Greatest(Coalesce(stored, day), day)


def prune_tweet_counts() -> int:
    """Deletes a batch of the keys older than `KEY_RETENTION`. Returns their number."""
    return prune(TweetCount.objects.filter(at__lt=timezone.now() - KEY_RETENTION), by="at")


def repair_follow_counters(*, user_ids: Collection[int]) -> list[Drift]:
    """Sets both follow counters of the users to the number of rows. Returns the drift found."""
    with atomic("accounts"):
        users = User.objects.lock(*user_ids)  # blocks concurrent follows and unfollows
        drift = selectors.follow_drift(list(users.values()))
        for mismatch in drift:
            User.objects.filter(id=mismatch.id).update(**{mismatch.counter: mismatch.counted})
    return drift


def repair_num_tweets(*, user_id: int, stored: int, counted: int) -> bool:
    """Sets `num_tweets` to `counted` if it still equals `stored`. Returns whether it did."""
    user = User.objects.filter(id=user_id, num_tweets=stored)
    return bool(user.update(num_tweets=counted))
