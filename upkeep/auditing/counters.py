"""The counters of users and tweets, compared with the rows that they count."""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import batched
from math import ceil
from typing import get_args

import accounts.selectors
import accounts.services
import tweets.selectors
import tweets.services
from accounts.models import User
from common.database.transactions import atomic
from common.drift import Drift, find_drift
from common.http.pagination import Page
from tweets.models import Tweet
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

PAGE_SIZE = 1000

# The counters are grouped by the rows that they count.
_FOLLOW_COUNTERS = ("num_followers", "num_following")
_TWEET_COUNTERS = ("num_tweets",)
_REACTION_COUNTERS: tuple[str, ...] = get_args(tweets.selectors.Counter)

_MAX_LOCKED_ROWS = 100  # users or tweets that one transaction locks


def count() -> int:
    """Returns the number of pages. Users are read twice: for their follows and for their tweets."""
    num_users: int = User.objects.count()
    num_tweets: int = Tweet.objects.tweets().count()
    return 2 * ceil(num_users / PAGE_SIZE) + ceil(num_tweets / PAGE_SIZE)


def find() -> Iterator[CheckedPage]:
    for follows in _drift_pages(accounts.selectors.find_follow_drift):
        yield CheckedPage(1, _findings(follows.items))
    for users in pages(User.objects.only("num_tweets"), PAGE_SIZE):
        yield CheckedPage(1, _findings(_num_tweets_drift(users)))
    for reactions in _drift_pages(tweets.selectors.find_counter_drift):
        yield CheckedPage(1, _findings(reactions.items))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    """Recounts. A user's or tweet's row is locked meanwhile, except for `num_tweets`."""
    drift: list[Drift] = []
    for ids in _id_batches(findings, _FOLLOW_COUNTERS):
        with atomic("accounts"):
            drift += accounts.selectors.follow_drift(list(User.objects.lock(*ids).values()))
    drift += _recount_num_tweets(findings)
    for ids in _id_batches(findings, _REACTION_COUNTERS):
        with atomic("tweets"):
            drift += tweets.selectors.counter_drift(list(Tweet.objects.lock(ids).values()))
    return _findings(drift)


def repair(findings: Sequence[Finding]) -> None:
    """Corrects the counters. It recounts first, because the numbers may have changed."""
    for ids in _id_batches(findings, _FOLLOW_COUNTERS):
        accounts.services.repair_follow_counters(user_ids=ids)
    for mismatch in _recount_num_tweets(findings):
        accounts.services.repair_num_tweets(
            user_id=mismatch.id, stored=mismatch.stored, counted=mismatch.counted
        )
    for ids in _id_batches(findings, _REACTION_COUNTERS):
        tweets.services.repair_counters(tweet_ids=ids)


def waits_for(finding: Finding) -> Collection[str]:
    """Returns the workers whose pending events may explain the finding.

    Only `num_tweets` is updated by a worker. The other counters change in the same transaction as
    the rows that they count.
    """
    return ["tweets"] if finding.problem in _TWEET_COUNTERS else []


def _drift_pages(find: Callable[..., Page[Drift]]) -> Iterator[Page[Drift]]:
    after_id = 0
    while True:
        page = find(after_id=after_id, limit=PAGE_SIZE)
        yield page
        if page.next is None:
            return
        after_id = page.next


def _recount_num_tweets(findings: Iterable[Finding]) -> Iterator[Drift]:
    for ids in _id_batches(findings, _TWEET_COUNTERS):
        yield from _num_tweets_drift(list(User.objects.only("num_tweets").filter(id__in=ids)))


def _num_tweets_drift(users: Sequence[User]) -> list[Drift]:
    actual_counts = tweets.selectors.count_tweets([user.id for user in users])
    return find_drift("user", users, {"num_tweets": actual_counts})


def _id_batches(findings: Iterable[Finding], counters: Collection[str]) -> Iterator[Sequence[int]]:
    """Returns batches of the ids of users or tweets that have a finding about these counters."""
    return batched(
        sorted({finding.id for finding in findings if finding.problem in counters}),
        _MAX_LOCKED_ROWS,
    )


def _findings(drift: Iterable[Drift]) -> list[Finding]:
    return [
        Finding(
            f"{mismatch.owner} {mismatch.id}",
            mismatch.counter,
            mismatch.id,
            detail=f"is {mismatch.stored}, counted {mismatch.counted}",
        )
        for mismatch in drift
    ]


CHECK = Check(
    name="counters",
    unit="pages",
    count=count,
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=waits_for,
)
