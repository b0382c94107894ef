"""The stored hashtags and thread roots of tweets, compared with their contents and threads."""

from collections.abc import Callable, Collection, Iterator, Sequence

import tweets.selectors
import tweets.services
from tweets.models import Tweet
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

PAGE_SIZE = 1000


def _make_check(
    name: str,
    problem: str,
    find_wrong: Callable[[Sequence[Tweet]], Collection[int]],
) -> Check:
    """Builds a check of all tweets except reposts. `find_wrong` returns the wrong tweets' ids."""

    def compare(page: Sequence[Tweet]) -> list[Finding]:
        wrong_ids = {tweet.id for tweet in page}.intersection(find_wrong(page))
        return [Finding(f"tweet {id}", problem, id) for id in sorted(wrong_ids)]

    def find() -> Iterator[CheckedPage]:
        for page in pages(Tweet.objects.tweets(), PAGE_SIZE):
            yield CheckedPage(len(page), compare(page))

    return Check(
        name=name,
        unit="tweets",
        count=lambda: Tweet.objects.tweets().count(),
        find=find,
        recheck=lambda findings: compare(list(Tweet.objects.filter(id__in=_ids(findings)))),
        repair=lambda findings: tweets.services.backfill_tweets(tweet_ids=_ids(findings)),
        waits_for=lambda _: [],
    )


def _ids(findings: Sequence[Finding]) -> list[int]:
    return [finding.id for finding in findings]


HASHTAGS = _make_check(
    "hashtags", "has other hashtags than its content", tweets.selectors.hashtag_drift
)
# Finds tweets whose stored root id is not the first tweet of their thread.
THREADS = _make_check(
    "threads", "has another first tweet than its thread", tweets.selectors.thread_drift
)
