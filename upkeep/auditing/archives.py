"""Checks that each export or import has an owner, each export a file, and each file a job."""

from collections.abc import Collection, Iterator, Sequence
from itertools import batched

from archives import files
from archives.models import Job, Kind, State
from archives.services import pruning
from archives.services.pruning import BATCH_SIZE
from grpc_services.clients import accounts
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

_OWNER_DELETED = "belongs to a deleted account"


def find() -> Iterator[CheckedPage]:
    for jobs in pages(Job.objects.all(), BATCH_SIZE):
        yield CheckedPage(len(jobs), _compare_jobs(jobs))
    for ids in batched(files.list_job_ids(), BATCH_SIZE):
        yield CheckedPage(0, _compare_folders(ids))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    folder_ids = set(files.list_job_ids())
    current_findings = []
    for ids in batched({finding.id for finding in findings}, BATCH_SIZE):
        current_findings += _compare_jobs(list(Job.objects.filter(id__in=ids)))
        current_findings += _compare_folders(folder_ids.intersection(ids))
    return current_findings


def repair(findings: Sequence[Finding]) -> None:
    """Deletes the broken jobs and folders. The owner of a lost export can export again."""
    for finding in findings:
        if finding.subject.startswith(files.FOLDER):
            files.delete_folder(finding.id)
        else:
            pruning.delete(list(Job.objects.filter(id=finding.id)))


def _compare_jobs(jobs: Collection[Job]) -> list[Finding]:
    deleted_ids = accounts.find_deleted({job.user_id for job in jobs})
    findings = []
    for job in jobs:
        is_ready = job.kind == Kind.EXPORT and job.state == State.DONE
        if job.user_id in deleted_ids:
            findings.append(Finding(str(job), _OWNER_DELETED, job.id))
        elif is_ready and not files.is_complete(job.id, job.run, job.size):
            findings.append(Finding(str(job), "has no file", job.id))
    return findings


def _compare_folders(ids: Collection[int]) -> list[Finding]:
    return [Finding(f"{files.FOLDER}/{id}", "has no job", id) for id in pruning.find_abandoned(ids)]


CHECK = Check(
    name="archives",
    unit="jobs",
    count=Job.objects.count,
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=lambda finding: ["archives"] if finding.problem == _OWNER_DELETED else [],
    # Other deletions are not limited, because an export can be made again, and the worker deletes
    # folders without a job anyway.
    deletes=lambda finding: "jobs" if finding.problem == _OWNER_DELETED else "",
    paired_with="storage",
)
