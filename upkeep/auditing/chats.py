"""The rows of chats, compared with the tweets from which they are derived."""

from collections.abc import Iterator, Sequence
from itertools import batched

from django.db.models import Exists, OuterRef

from grpc_services.clients.tweets import MENTIONED
from tweets.models import ChatTweet, Tweet
from tweets.selectors.chats import find_misfiled
from tweets.services import file_in_chats
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

PAGE_SIZE = 200


def find() -> Iterator[CheckedPage]:
    direct_messages = Tweet.objects.filter(visibility=MENTIONED).only("id")
    surplus_rows = ChatTweet.objects.exclude(Exists(direct_messages.filter(id=OuterRef("id"))))
    for rows in (direct_messages, surplus_rows):
        for page in pages(rows, PAGE_SIZE):
            yield CheckedPage(len(page), _compare([row.id for row in page]))


def repair(findings: Sequence[Finding]) -> None:
    for batch in batched(findings, PAGE_SIZE):
        file_in_chats([finding.id for finding in batch])


def _compare(ids: Sequence[int]) -> list[Finding]:
    misfiled_ids = find_misfiled(ids, Tweet.objects.filter(id__in=ids))
    return [
        Finding(f"tweet {id}", "is filed in the wrong chat or in none", id)
        for id in sorted(misfiled_ids)
    ]


CHECK = Check(
    name="chats",
    unit="tweets",
    find=find,
    recheck=lambda findings: _compare([finding.id for finding in findings]),
    repair=repair,
    waits_for=lambda _: ["tweets"],
)
