"""The numbers of polls, compared with their votes; their ends; votes that outlive their tweet."""

from collections.abc import Collection, Iterator, Sequence

from django.db.models import Exists, OuterRef

from common.batches import batched
from common.db import prune
from grpc_services.clients import polls
from tweets.models import OpenPoll, Tweet, Vote
from tweets.selectors.polls import recount
from tweets.services import repair_polls
from upkeep.auditing.checks import Check, Checked, Finding, pages

PAGE = 200

_LEFT_BEHIND = Vote.objects.exclude(Exists(Tweet.objects.filter(id=OuterRef("tweet_id"))))


def find() -> Iterator[Checked]:
    for page in pages(Tweet.objects.exclude(poll="").only("id"), PAGE):
        yield Checked(len(page), list(_compare([tweet.id for tweet in page])))
    deleted = _LEFT_BEHIND.order_by("tweet_id").values_list("tweet_id", flat=True).distinct()
    after_id = 0
    while ids := list(deleted.filter(tweet_id__gt=after_id)[:PAGE]):
        yield Checked(len(ids), list(_compare(ids)))
        after_id = ids[-1]


def repair(findings: Sequence[Finding]) -> None:
    for ids in batched({finding.id for finding in findings}, PAGE):
        repair_polls(ids)
        while prune(_LEFT_BEHIND.filter(tweet_id__in=ids), by="tweet_id"):
            pass


def _compare(ids: Collection[int]) -> Iterator[Finding]:
    rows = Tweet.objects.filter(id__in=ids).values_list("id", "poll")
    stored = {id: poll for id, json in rows if (poll := polls.load(json))}
    ends = dict(OpenPoll.objects.filter(tweet_id__in=ids).values_list("tweet_id", "expires_at"))
    for id, counted in recount(stored).items():
        if counted != stored[id]:
            yield Finding(f"poll {id}", "has other numbers than its votes", id)
        if not counted.ended and ends.get(id) != counted.expires_at:
            yield Finding(f"poll {id}", "will not end at its time", id)
    left = _LEFT_BEHIND.filter(tweet_id__in=set(ids) - stored.keys())
    for id in left.values_list("tweet_id", flat=True).distinct():
        yield Finding(f"poll {id}", "is deleted but has votes", id)


CHECK = Check(
    name="polls",
    unit="polls",
    find=find,
    recheck=lambda findings: list(_compare({finding.id for finding in findings})),
    repair=repair,
    waits_for=lambda _: ["tweets"],
)
