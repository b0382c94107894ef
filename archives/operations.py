"""Exports and imports of a user's data. They have no OAuth scope, so apps can't use them."""

from django.http import HttpRequest, HttpResponseBase

from archives import reading, selectors, serializers, views
from archives.models import UNFINISHED_STATES, Job, Kind, State
from archives.serializers import serialize_job
from archives.services import mailed_exports, starting
from common.http.pagination import DEFAULT_LIMIT, PageQuery, format_cursor, read_cursor
from common.idempotency import key_header
from common.ids import created_at, require_id
from common.limits.periods import JOB_RETENTION
from grpc_services.domain.confirmed_email import check_may_post
from operations.declaring import Json, NoToken, SignedIn, operation

_IDEMPOTENCY_HEADER = key_header(
    "A request repeated with the same key starts no second job and gets the first "
    "one, as long as that exists."
)
_MOVE_SECONDS = 600  # extra time for the call, because S3 moves a file by copying it

_EXAMPLE_ID = 905226700000000011
_EXAMPLE_EXPORT = {"kind": Kind.EXPORT, "file_name": "alice-2026-11-02.zip"}
_EXAMPLE_IMPORT = {"kind": Kind.IMPORT, "file_name": "following_accounts.csv", "content": "follows"}
_EXAMPLE_DONE = {"state": State.DONE, "total": 120, "done": 120, "used": 120, "size": 48213}


def _example(**values: object) -> Json:
    return {
        "job": serialize_job(
            Job(id=_EXAMPLE_ID, expires_at=created_at(_EXAMPLE_ID) + JOB_RETENTION, **values)
        )
    }


def _is_unfinished(response: Json) -> bool:
    return response["job"]["state"] in UNFINISHED_STATES


@operation(
    "POST /users/me/export",
    rate="login",
    headers=[_IDEMPOTENCY_HEADER],
    body=serializers.ExportBody,
    response=serializers.JobAnswer,
    is_unfinished=_is_unfinished,
    errors=[403, 409],
    request_example={"password": "pass123"},
    response_example=_example(**_EXAMPLE_EXPORT),
    response_examples={"repeated": _example(**_EXAMPLE_EXPORT, **_EXAMPLE_DONE)},
)
def start_export(
    caller: SignedIn, password: str | None = None, idempotency_key: str | None = None
) -> Json:
    """Export my data.

    Starts a job that replaces the earlier export. Ask for the job until it is done, then download
    the ZIP within a week. A wrong password is a 403.
    An account without a password omits it, and needs a confirmed session.
    """
    job = starting.start_export(
        user_id=caller.viewer_id,
        username=caller.username,
        password=password,
        family=caller.token_family,
        ip_address=caller.address,
        key=idempotency_key,
    )
    return {"job": serialize_job(job)}


def send_export(request: HttpRequest) -> HttpResponseBase:
    """Serves the download for gateways.

    The bytes come straight from the storage, because an RPC carries only one message.
    """
    return views.send(request, list_jobs(kind="export", limit=1)["jobs"])


@operation(
    "POST /users/me/import",
    headers=[_IDEMPOTENCY_HEADER],
    body=serializers.ImportBody,
    response=serializers.JobAnswer,
    is_unfinished=_is_unfinished,
    extra_seconds=_MOVE_SECONDS,
    errors=[409],
    request_example={"file": "(the bytes of following_accounts.csv)"},
    response_example=_example(**_EXAMPLE_IMPORT),
    response_examples={"repeated": _example(**_EXAMPLE_IMPORT, **_EXAMPLE_DONE)},
)
def start_import(
    caller: SignedIn,
    file: str,
    file_name: str = "",
    kind: reading.Kind | None = None,
    visibility: str | None = None,
    idempotency_key: str | None = None,
    deleted_tweets: str = "skip",
) -> Json:
    """Import a file.

    Starts a job that adds follows, blocks, mutes, bookmarks, lists or tweets. Any other file is a
    422.
    """
    check_may_post(caller.viewer_id)
    job = starting.start_import(
        file,
        user_id=caller.viewer_id,
        file_name=file_name,
        kind=kind,
        visibility=visibility,
        key=idempotency_key,
        skips_deleted=deleted_tweets == "skip",
    )
    return {"job": serialize_job(job)}


@operation(
    "GET /users/me/jobs",
    query=serializers.JobsQuery,
    response=serializers.JobsAnswer,
    response_example={"jobs": [_example(**_EXAMPLE_EXPORT, **_EXAMPLE_DONE)["job"]], "next": None},
)
def list_jobs(
    caller: SignedIn, kind: str | None = None, cursor: str | None = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """My exports and imports.

    Lists the jobs of the last week, newest first.
    """
    page = selectors.list_jobs(
        user_id=caller.viewer_id, kind=kind, cursor=read_cursor(cursor), limit=limit
    )
    return {"jobs": [serialize_job(job) for job in page.items], "next": format_cursor(page.next)}


@operation(
    "GET /users/me/jobs/{job_id}",
    response=serializers.JobAnswer,
    response_example=_example(**_EXAMPLE_EXPORT, **_EXAMPLE_DONE),
)
def get_job(caller: SignedIn, job_id: str) -> Json:
    """An export or import.

    `done` of `total` is its progress.
    """
    return {
        "job": serialize_job(
            selectors.get_own_job(require_id(job_id, "job"), user_id=caller.viewer_id)
        )
    }


@operation("DELETE /users/me/jobs/{job_id}")
def remove_job(caller: SignedIn, job_id: str) -> None:
    """Stop and remove an export or import.

    Deletes its file. Records that were imported stay.
    """
    starting.remove_own_job(require_id(job_id, "job"), user_id=caller.viewer_id)


@operation(
    "GET /users/me/jobs/{job_id}/problems",
    query=PageQuery,
    response=serializers.ProblemsAnswer,
    response_example={
        "problems": [{"where": "line 7", "text": "zoe", "cause": "there is no such user"}],
        "next": None,
    },
)
def list_problems(
    caller: SignedIn, job_id: str, cursor: str | None = None, limit: int = DEFAULT_LIMIT
) -> Json:
    """The lines that an import could not use.

    Lists the first 5,000 lines, each with its cause.
    """
    job = selectors.get_own_job(require_id(job_id, "job"), user_id=caller.viewer_id)
    page = selectors.list_problems(job, cursor=read_cursor(cursor), limit=limit)
    problems = [
        {"where": problem.where, "text": problem.text, "cause": problem.cause}
        for problem in page.items
    ]
    return {"problems": problems, "next": format_cursor(page.next)}


@operation("POST", internal=True, body=serializers.MailedExportBody)
def start_mailed_export(caller: NoToken, link: str) -> None:
    """Starts the export of a link that an administrator had mailed."""
    mailed_exports.start_export(link)


@operation("POST", internal=True, body=serializers.MailedExportBody)
def find_mailed_export(caller: NoToken, link: str) -> Json:
    """Returns the export of a mailed link. `job` is null until it is started."""
    job = mailed_exports.find_export(link)
    return {"job": job and serialize_job(job)}


def send_mailed_export(request: HttpRequest, link: str) -> HttpResponseBase:
    """Serves the download of a mailed link for gateways."""
    job = find_mailed_export(link)["job"]
    return views.send(request, [job] if job else [])
