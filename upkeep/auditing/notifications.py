"""Checks that each notification's cause still exists, and that no recent one is missing.

The counters of recipients and groups are compared with the rows.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import batched, chain
from typing import cast

from grpc_services.clients.notifications import Kind
from notifications import audit, services
from notifications.expected import BATCH_SIZE, Key
from notifications.models import Notification
from upkeep.auditing.checks import Check, CheckedPage, Finding

_MISCOUNTED = "has wrong counters:"
_OWNER_DELETED = "belongs to a deleted account"


def find() -> Iterator[CheckedPage]:
    for keys in audit.iter_stored():
        yield CheckedPage(len(keys), _compare(keys))
    for keys in audit.iter_recent():
        yield CheckedPage(0, _compare(keys))
    for user_ids in chain(audit.iter_inboxes(), audit.iter_without_inbox()):
        yield CheckedPage(0, _compare_inboxes(user_ids))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    current_findings = [
        finding for keys in batched(_keys(findings), BATCH_SIZE) for finding in _compare(keys)
    ]
    for user_ids in batched(_recipients(findings), BATCH_SIZE):
        current_findings += _compare_inboxes(user_ids)
    return current_findings


def repair(findings: Sequence[Finding]) -> None:
    services.refresh(_keys(findings), is_repair=True)
    for finding in findings:
        if finding.problem == _MISCOUNTED:
            audit.recount(finding.id)
        elif finding.problem == _OWNER_DELETED:
            services.delete_received(finding.id)


def waits_for(finding: Finding) -> Collection[str]:
    """Returns the workers whose pending events may explain the finding.

    Counters do not depend on a worker, because they change in the same transaction as their rows.
    The tweets service's worker matters because it deletes the remaining rows of deleted accounts
    and tweets.
    """
    return [] if finding.problem == _MISCOUNTED else ["tweets", "notifications"]


def _compare(keys: Collection[Key]) -> list[Finding]:
    return [
        Finding(
            f"{key.kind} {key.subject_id}",
            f"has {problem} notification by",
            key.user_id,
            key.actor_id,
            f"to {key.user_id}",
        )
        for key, problem in audit.find_wrong(keys).items()
    ]


def _compare_inboxes(user_ids: Collection[int]) -> list[Finding]:
    problems_by_user = audit.find_miscounted(user_ids)
    return [
        *(
            Finding(f"inbox {id}", _MISCOUNTED, id, detail="; ".join(problems))
            for id, problems in problems_by_user.items()
        ),
        *(Finding(f"inbox {id}", _OWNER_DELETED, id) for id in audit.find_orphaned(user_ids)),
    ]


def _keys(findings: Iterable[Finding]) -> Iterator[Key]:
    for finding in findings:
        if finding.item:
            kind, subject_id = finding.subject.split()
            yield Key(finding.id, cast(Kind, kind), int(subject_id), finding.item)


def _recipients(findings: Iterable[Finding]) -> list[int]:
    return sorted({finding.id for finding in findings if not finding.item})


CHECK = Check(
    name="notifications",
    unit="notifications",
    count=Notification.objects.count,
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=waits_for,
)
