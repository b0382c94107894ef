"""Starts and removes jobs, for their owners."""

from datetime import timedelta
from hashlib import sha256
from io import SEEK_END

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext_lazy

from archives import files, reading, selectors
from archives.models import UNFINISHED_STATES, Job, Kind, Problem, State
from common.database.transactions import atomic, lock
from common.errors import Conflict, Invalid, TooMany, Unavailable
from common.idempotency import check_key, reused_key
from common.ids import created_at, first_id_at, new_id
from common.limits.media import MAX_ARCHIVE_BYTES, MEGABYTE
from common.limits.periods import JOB_RETENTION
from common.storage import stored_files, uploads
from grpc_services.clients import accounts, own_data
from grpc_services.domain.constants import PUBLIC

# Limits per user.
MAX_DAILY_JOBS: dict[str, int] = {Kind.EXPORT: 5, Kind.IMPORT: 20}
MAX_UNFINISHED_JOBS: dict[str, int] = {Kind.EXPORT: 1, Kind.IMPORT: 4}

_STILL_RUNNING_MESSAGES = {
    "import": gettext_lazy("an earlier import is still running: wait for it, or stop it"),
    "export": gettext_lazy("an earlier export is still running: wait for it, or stop it"),
}
_DAILY_LIMIT_MESSAGES = {
    "import": gettext_lazy("you can start %(limit)s imports a day: try again tomorrow"),
    "export": gettext_lazy("you can start %(limit)s exports a day: try again tomorrow"),
}
_DAY = timedelta(days=1)


def start_export(
    *,
    user_id: int,
    username: str,
    password: str | None,
    family: str,
    ip_address: str,
    key: str | None,
) -> Job:
    """Starts an export and removes the previous export, so each user stores at most one."""
    job = _new_job(user_id, Kind.EXPORT, key)
    own_data.check_password(
        user_id=user_id, password=password, family=family, ip_address=ip_address
    )
    return _replace_export(job, username)


def start_mailed_export(job_id: int, *, user_id: int, username: str) -> None:
    """Starts an export without a password. Its key makes two concurrent calls start one job."""
    job = _new_job(user_id, Kind.EXPORT, f"mailed-{job_id}")
    job.id = job_id
    _replace_export(job, username)


def _replace_export(job: Job, username: str) -> Job:
    job.file_name = f"{username}-{timezone.now():%Y-%m-%d}.zip"
    with atomic("archives"):
        saved_job = _save(job)
        if saved_job is job:
            remove(Job.objects.filter(user_id=job.user_id, kind=Kind.EXPORT).exclude(id=job.id))
    return saved_job


def start_import(
    upload: str,
    *,
    user_id: int,
    file_name: str,
    kind: reading.Kind | None,
    visibility: str | None,
    key: str | None,
    skips_deleted: bool = True,
) -> Job:
    """Starts importing the file with the key `upload`. Reads only enough of it to recognise it.

    If the file is already stored under `archives/<id>/`, the new job gets that id.
    """
    job = _new_job(user_id, Kind.IMPORT, key)
    if is_final := uploads.ARCHIVE_KEY_PATTERN.fullmatch(upload):
        job.id = int(is_final["job_id"])
        if Job.objects.filter(id=job.id).exists():  # the call was repeated
            return selectors.get_own_job(job.id, user_id=user_id)
    job.file_name = "".join(filter(str.isprintable, file_name))
    job.visibility, job.skips_deleted = visibility or "", skips_deleted
    try:
        with stored_files.open_seekable(upload) as file:
            job.content = reading.recognise(file, name=file_name, kind=kind, visibility=visibility)
            job.size = file.seek(0, SEEK_END)
            fingerprint = f"{job.content} {job.visibility} {job.size} " + "skip " * skips_deleted
            file.seek(0)
            job.request_hash = sha256(fingerprint.encode() + file.read(MEGABYTE)).hexdigest()
    except reading.Unreadable as error:
        raise Invalid.of_field(error.field, error.message) from None
    except FileNotFoundError:  # the processes don't share one storage
        raise Unavailable.of_backend("the upload was lost: try again later") from None

    if job.content == "tweets" and not visibility and _is_open(user_id):
        job.visibility = PUBLIC  # the import's own lock must not narrow its later tweets

    if not is_final:
        stored_files.move(upload, files.upload_key(job.id))
    try:
        saved_job = _save(job)
    except Conflict, Invalid, TooMany:  # after other errors the row may exist
        files.delete_folder(job.id)
        raise
    if saved_job is not job:
        files.delete_folder(job.id)
    return saved_job


def _is_open(user_id: int) -> bool:
    user = accounts.find_user(user_id=user_id)
    return user is not None and not user.locked


def remove_own_job(job_id: int, *, user_id: int) -> None:
    remove(Job.objects.filter(id=selectors.get_own_job(job_id, user_id=user_id).id))


def remove(jobs: QuerySet[Job]) -> None:
    """Marks jobs as removed. The worker stops them after a step, and deletes their files."""
    with atomic("archives"):
        jobs.update(state=State.REMOVED, file_name="", idempotency_key="")
        Problem.objects.filter(job__in=jobs).delete()


def _new_job(user_id: int, kind: Kind, key: str | None) -> Job:
    if key is not None:
        check_key(key)
    return Job(
        id=new_id(),
        user_id=user_id,
        kind=kind,
        idempotency_key=key or "",
        expires_at=timezone.now() + JOB_RETENTION,
    )


def _save(job: Job) -> Job:
    """Saves and returns the job, or returns an earlier job with the same idempotency key."""
    with atomic("archives"):
        lock("archives", f"jobs of {job.user_id}")
        same_key = selectors.current_jobs().filter(
            user_id=job.user_id, idempotency_key=job.idempotency_key
        )
        if job.idempotency_key and (earlier := same_key.first()):
            if earlier.request_hash != job.request_hash:
                raise reused_key()
            return earlier
        _check_limits(job.user_id, job.kind, job.size)
        job.save(force_insert=True)
    return job


def _check_limits(user_id: int, kind: str, size: int) -> None:
    jobs, now = Job.objects.filter(user_id=user_id, kind=kind), timezone.now()
    sizes = jobs.filter(state__in=UNFINISHED_STATES, expires_at__gt=now).values_list(
        "size", flat=True
    )
    if len(sizes) >= MAX_UNFINISHED_JOBS[kind] or (sizes and sum(sizes) + size > MAX_ARCHIVE_BYTES):
        raise Conflict(str(_STILL_RUNNING_MESSAGES[kind]))
    recent_ids = list(jobs.filter(id__gte=first_id_at(now - _DAY)).values_list("id", flat=True))
    if len(recent_ids) >= MAX_DAILY_JOBS[kind]:
        raise TooMany(
            _DAILY_LIMIT_MESSAGES[kind] % {"limit": MAX_DAILY_JOBS[kind]},
            retry_after=int((created_at(min(recent_ids)) + _DAY - now).total_seconds()) + 1,
        )
