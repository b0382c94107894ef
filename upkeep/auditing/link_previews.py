"""Checks that each tweet's copy of its link preview is current, and that it still has the link."""

from collections.abc import Collection, Iterator, Sequence
from itertools import batched

from grpc_services.clients import accounts
from grpc_services.domain import link_previews
from grpc_services.domain.link_previews import LinkPreview
from media.models import LinkUse
from media.selectors import build_previews
from media.services.link_images import apply_suspensions
from media.services.links import refresh_links
from tweets.models import Tweet
from tweets.services import store_previews
from tweets.text.links import get_links
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

PAGE_SIZE = 200


def find() -> Iterator[CheckedPage]:
    for uses in pages(LinkUse.objects.only("id"), PAGE_SIZE):
        yield CheckedPage(len(uses), _compare([use.id for use in uses]))
    for tweets in pages(Tweet.objects.exclude(link_preview="").only("id"), PAGE_SIZE):
        ids = {tweet.id for tweet in tweets}
        yield CheckedPage(0, _compare(ids - LinkUse.objects.in_bulk(ids).keys()))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    return [finding for ids in batched(_ids_of(findings), PAGE_SIZE) for finding in _compare(ids)]


def repair(findings: Sequence[Finding]) -> None:
    for ids in batched(_ids_of(findings), PAGE_SIZE):
        refresh_links(ids)
        apply_suspensions({links.user_id for links in get_links(ids).values()})
        store_previews(dict.fromkeys(ids))  # clear first: a copy may belong to an earlier link
        store_previews(_find_expected(ids))


def _ids_of(findings: Sequence[Finding]) -> list[int]:
    return sorted({finding.id for finding in findings})


def _find_expected(ids: Collection[int]) -> dict[int, LinkPreview]:
    return build_previews(list(LinkUse.objects.filter(id__in=ids).select_related("preview")))


def _compare(ids: Collection[int]) -> list[Finding]:
    links, expected_previews = get_links(ids), _find_expected(ids)
    uses = LinkUse.objects.in_bulk(ids)
    hidden_user_ids = accounts.find_hidden(
        {use.user_id for use in uses.values() if use.user_id}
    ).user_ids
    copies = dict(Tweet.objects.filter(id__in=ids).values_list("id", "link_preview"))
    findings = []
    for id in ids:
        if id in uses and (id not in links or uses[id].url not in links[id].urls):
            findings.append(Finding(f"tweet {id}", "no longer has the link of its preview", id))
        elif id in uses and uses[id].is_hidden != (uses[id].user_id in hidden_user_ids):
            findings.append(Finding(f"tweet {id}", "differs from its author's suspension", id))
        elif link_previews.load(copies.get(id)) != expected_previews.get(id):
            findings.append(Finding(f"tweet {id}", "has a wrong copy of its link preview", id))
    return findings


CHECK = Check(
    name="link_previews",
    unit="links",
    count=LinkUse.objects.count,
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=lambda _: ["media", "tweets"],
)
