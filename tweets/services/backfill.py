"""Backfills the hashtags, mentions, threads and chats that earlier versions did not store.

The relay calls `complete_old_tweets`, which goes through all tweets once, and `manage.py audit
--repair` calls `backfill_tweets` for the tweets in which it finds errors. The resulting event only
updates the search index, so nobody is notified about an old tweet.
"""

import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import batched

from django.db.models import Max
from django.utils import timezone

from common.database.transactions import atomic, execute_with_values
from grpc_services.clients.tweets import MENTIONED, PUBLIC, Mention
from hydration.invalidate import Change, drop_after_commit
from messaging import periodic
from messaging.events import TweetsAmended
from messaging.outbox import publish
from tweets import selectors
from tweets.models import Completion, Recount, ThreadMute, Tweet
from tweets.services.chats import file_in_chats
from tweets.services.hashtags import replace_tags
from tweets.text.entities import dump_mentions, find_tags, resolve_old_mentions

# Increase this number to backfill all tweets again. That is needed when tweets get new derived data
# that old rows lack.
VERSION = 3

PAGE_SIZE = 500
# The number of tweets that one transaction locks.
BATCH_SIZE = 100
# Each call stops after this time, so that the database is not under constant load.
STEP_SECONDS = 1.0
# The lease lasts longer than backfilling one page takes. If a process is killed, another takes over
# after this time.
LEASE_DURATION = timedelta(minutes=1)

# This is raw SQL because `bulk_update` takes several times as long.
_UPDATE_SQL = """
WITH facts (id, root_id, parent_user_id, mentions) AS ({rows})
UPDATE tweets_tweet SET (root_id, parent_user_id, mentions) = (
    SELECT NULLIF(root_id, 0), NULLIF(parent_user_id, 0), mentions
    FROM facts WHERE facts.id = tweets_tweet.id
)
WHERE id IN (SELECT id FROM facts)
"""


def backfill_tweets(*, tweet_ids: Collection[int]) -> None:
    """Fills in the missing data of the tweets, and of the replies above them. Idempotent."""
    for batch in batched(tweet_ids, PAGE_SIZE):
        _backfill(list(Tweet.objects.tweets().filter(id__in=batch)))


@periodic.when(lambda now: Completion.objects.filter(version=VERSION, first_id__gt=0))
def complete_old_tweets() -> None:
    """Backfills a few pages of tweets, newest first, unless another process holds the lease.

    After a crash, at most one page is repeated.

    The function's name is public: it labels this loop in the relay's metrics and alerts.
    """
    now = timezone.now()
    rows = Completion.objects.filter(version=VERSION)
    if not (rows.first() or _start(now)).first_id:
        return
    lease_until = now + LEASE_DURATION
    if not rows.filter(claimed_until__lte=now).update(claimed_until=lease_until):
        return
    leased_rows = rows.filter(claimed_until=lease_until)
    ends_at = time.monotonic() + STEP_SECONDS
    try:
        while (progress := leased_rows.first()) and progress.first_id:
            older_tweets = Tweet.objects.tweets().filter(id__lt=progress.first_id).order_by("-id")
            ids = list(older_tweets.values_list("id", flat=True)[:PAGE_SIZE])
            backfill_tweets(tweet_ids=ids)
            leased_rows.update(first_id=min(ids, default=0))
            if time.monotonic() > ends_at:
                break
    finally:
        leased_rows.update(claimed_until=now)


def _start(now: datetime) -> Completion:
    newest_id = Tweet.objects.aggregate(id=Max("id"))["id"]
    values = {"claimed_until": now, "first_id": newest_id + 1 if newest_id else 0}
    with atomic("tweets"):
        progress, is_new = Completion.objects.get_or_create(version=VERSION, defaults=values)
        # Earlier versions may have counted direct messages in `num_tweets`: see `recounting`.
        if is_new and newest_id:
            Recount.objects.create(due_at=now)
    return progress


@dataclass(frozen=True, slots=True, kw_only=True)
class _MissingValues:
    """The values that the rows lack, by tweet."""

    contents: Mapping[int, str]  # the texts in which the mentions were found
    mentions: Mapping[int, tuple[Mention, ...]]
    root_ids: Mapping[int, int]
    parent_user_ids: Mapping[int, int]


def _backfill(tweets: Sequence[Tweet]) -> None:
    facts = _MissingValues(
        contents={tweet.id: tweet.content for tweet in tweets},
        # earlier versions had public tweets only
        mentions=resolve_old_mentions(
            [
                tweet
                for tweet in tweets
                if tweet.visibility == PUBLIC
                and not (tweet.mentions or tweet.imported or tweet.url)
            ]
        ),
        root_ids=selectors.thread_drift(tweets),
        parent_user_ids=selectors.find_parent_authors(tweets),
    )
    changed_ids = {*facts.mentions, *facts.root_ids, *facts.parent_user_ids}
    changed_ids.update(selectors.hashtag_drift(tweets))
    for batch in batched(sorted(changed_ids), BATCH_SIZE):
        with atomic("tweets"):
            _write(Tweet.objects.lock(batch), facts)
    for batch in batched(
        (tweet.id for tweet in tweets if tweet.visibility == MENTIONED), BATCH_SIZE
    ):
        file_in_chats(batch)


def _write(tweets: Mapping[int, Tweet], facts: _MissingValues) -> None:
    """Stores the missing values. The caller has locked the tweets."""
    replace_tags({id: find_tags(tweet.content, tweet.visibility) for id, tweet in tweets.items()})
    rows = []
    for id, tweet in tweets.items():
        mentions = tweet.mentions
        if id in facts.mentions and not mentions and tweet.content == facts.contents[id]:
            mentions = dump_mentions(facts.mentions[id])
        root_id = facts.root_ids.get(id, tweet.root_id)
        parent_user_id = facts.parent_user_ids.get(id, tweet.parent_user_id)
        if (root_id, parent_user_id, mentions) != (
            tweet.root_id, tweet.parent_user_id, tweet.mentions
        ):  # fmt: skip
            rows.append((id, root_id or 0, parent_user_id or 0, mentions))
    if rows:
        execute_with_values("tweets", _UPDATE_SQL, rows)
        ids = tuple(id for id, *_ in rows)
        publish(TweetsAmended(ids=ids, at=timezone.now()), service="tweets")
        # If this fails, the old fragments expire within an hour.
        drop_after_commit("tweets", Change(entries=ids))
    moved_ids = facts.root_ids.keys() & tweets.keys()
    for mute in ThreadMute.objects.filter(tweet_id__in=moved_ids):
        _move_mute(mute, facts.root_ids[mute.tweet_id])


def _move_mute(mute: ThreadMute, root_id: int) -> None:
    """Moves a mute to the thread's first tweet, where mutes are stored."""
    if ThreadMute.objects.filter(user_id=mute.user_id, tweet_id=root_id).exists():
        mute.delete()
    else:
        ThreadMute.objects.filter(id=mute.id).update(tweet_id=root_id)
    drop_after_commit("tweets", Change(marks_of=mute.user_id))
