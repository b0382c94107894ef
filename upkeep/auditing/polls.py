"""Checks polls' counts against their votes, their end times, and votes that outlive a tweet."""

from collections.abc import Collection, Iterator, Sequence
from itertools import batched

from django.db.models import Exists, OuterRef

from common.database.transactions import prune
from grpc_services.clients import polls
from tweets.models import OpenPoll, Tweet, Vote
from tweets.selectors.polls import recount
from tweets.services import repair_polls
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

PAGE_SIZE = 200

_ORPHANED_VOTES = Vote.objects.exclude(Exists(Tweet.objects.filter(id=OuterRef("tweet_id"))))


def find() -> Iterator[CheckedPage]:
    for page in pages(Tweet.objects.exclude(poll="").only("id"), PAGE_SIZE):
        yield CheckedPage(len(page), list(_compare([tweet.id for tweet in page])))
    deleted_ids = _ORPHANED_VOTES.order_by("tweet_id").values_list("tweet_id", flat=True).distinct()
    after_id = 0
    while ids := list(deleted_ids.filter(tweet_id__gt=after_id)[:PAGE_SIZE]):
        yield CheckedPage(len(ids), list(_compare(ids)))
        after_id = ids[-1]


def repair(findings: Sequence[Finding]) -> None:
    for ids in batched({finding.id for finding in findings}, PAGE_SIZE):
        repair_polls(ids)
        while prune(_ORPHANED_VOTES.filter(tweet_id__in=ids), by="tweet_id"):
            pass


def _compare(ids: Collection[int]) -> Iterator[Finding]:
    rows = Tweet.objects.filter(id__in=ids).values_list("id", "poll")
    stored_polls = {id: poll for id, json in rows if (poll := polls.load(json))}
    end_times = dict(
        OpenPoll.objects.filter(tweet_id__in=ids).values_list("tweet_id", "expires_at")
    )
    for id, recounted_poll in recount(stored_polls).items():
        if recounted_poll != stored_polls[id]:
            yield Finding(f"poll {id}", "has other numbers than its votes", id)
        if not recounted_poll.ended and end_times.get(id) != recounted_poll.expires_at:
            yield Finding(f"poll {id}", "will not end at its time", id)
    orphaned_votes = _ORPHANED_VOTES.filter(tweet_id__in=set(ids) - stored_polls.keys())
    for id in orphaned_votes.values_list("tweet_id", flat=True).distinct():
        yield Finding(f"poll {id}", "is deleted but has votes", id)


CHECK = Check(
    name="polls",
    unit="polls",
    find=find,
    recheck=lambda findings: list(_compare({finding.id for finding in findings})),
    repair=repair,
    waits_for=lambda _: ["tweets"],
)
