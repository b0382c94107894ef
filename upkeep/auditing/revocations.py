"""Checks that Redis has every revocation of access tokens that the accounts service stores.

The relay writes them again every few seconds, so a missing revocation shows that the relay is not
running or uses another Redis. The check is skipped with the embedded Redis, which only the serving
process can read.
"""

from collections.abc import Collection, Iterator, Sequence

from django.conf import settings

import accounts.selectors
import accounts.services
from common.http import revocation
from upkeep.auditing.checks import Check, CheckedPage, Finding


def find() -> Iterator[CheckedPage]:
    if not settings.REDIS_URL:
        return
    for expiries in accounts.selectors.iter_revocations():
        yield CheckedPage(len(expiries), _findings(expiries))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    return _findings(accounts.selectors.find_revocations([finding.subject for finding in findings]))


def repair(findings: Sequence[Finding]) -> None:
    accounts.services.restore_revocations()


def _findings(members: Collection[str]) -> list[Finding]:
    return [Finding(member, "is not in Redis") for member in revocation.find_missing(list(members))]


CHECK = Check(
    name="revocations",
    unit="revocations",
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=lambda _: [],
)
