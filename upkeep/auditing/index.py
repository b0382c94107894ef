"""The search index, compared with the tweets and their authors."""

from collections.abc import Iterator, Mapping, Sequence

from search.indexing import audit
from search.indexing.rebuild import rebuild
from tweets.models import Tweet
from upkeep.auditing.checks import Check, CheckedPage, Finding


def count() -> int:
    """Returns twice the number of tweets, because each tweet and each document is checked."""
    return 2 * Tweet.objects.tweets().count()


def find() -> Iterator[CheckedPage]:
    for count, differences in audit.find():
        yield CheckedPage(count, _findings(differences))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    return _findings(audit.recheck([finding.id for finding in findings]))


def repair(findings: Sequence[Finding]) -> None:
    """Rewrites the wrong documents.

    If an existing tweet has a tombstone, the whole index is rebuilt, because a tombstone has the
    highest version and cannot be overwritten.
    """
    audit.rewrite([finding.id for finding in findings if finding.problem != audit.TOMBSTONED])
    if any(finding.problem == audit.TOMBSTONED for finding in findings):
        rebuild()


def _findings(differences: Mapping[int, str]) -> list[Finding]:
    return [Finding(f"document {id}", problem, id) for id, problem in differences.items()]


CHECK = Check(
    name="search",
    unit="documents",
    count=count,
    find=find,
    recheck=recheck,
    repair=repair,
    paired_with="index",
)
