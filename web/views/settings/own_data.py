"""The visitor's exports and imports."""

from collections.abc import Callable
from functools import partial
from hashlib import sha256
from typing import Any, cast

from django.core.files import File
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from archives import operations as archives
from common.errors import Forbidden, Invalid, NotFound, ServiceError, Unauthenticated
from common.http.multipart import takes_files
from common.http.pagination import MAX_LIMIT
from common.idempotency import derive_form_key
from common.limits.media import MAX_ARCHIVE_BYTES, MEGABYTE
from common.storage import uploads
from web.display.archive_jobs import describe_job, translate_problem
from web.identities import find_identity
from web.pages.decorators import signed_in
from web.pages.errors import errors_by_field
from web.pages.rendering import is_partial, render_list, render_page
from web.views.settings import auto_deletion
from web.visitors import Request, acting_after_upload

_PAGE_URL = "/settings/data"


@signed_in
def overview(request: Request) -> HttpResponse:
    def start() -> None:
        try:
            archives.start_export(request.POST.get("password"), derive_form_key(request.POST))
        except Forbidden as error:
            field = "password" if "password" in request.POST else "session"
            problem = error.fields.get(field, [error.message])[0]
            raise Invalid.of_field(field, problem) from None

    return (
        _submit(request, "export", start) if request.method == "POST" else _render_overview(request)
    )


@signed_in
def download(request: Request) -> HttpResponse:
    return cast(HttpResponse, archives.send_export(request))


@partial(takes_files, max_bytes=MAX_ARCHIVE_BYTES)
@signed_in
def upload(request: Request) -> HttpResponse:
    def start() -> None:
        files = request.FILES.getlist("file")
        if not files:
            raise Invalid.of_field("file", _("is missing: choose one"))
        names = ("kind", "visibility")
        options: dict[str, Any] = {name: request.POST.get(name) or None for name in names}
        options["deleted_tweets"] = request.POST.get("deleted_tweets") or "skip"
        options["idempotency_key"] = _derive_import_key(request, files[0])
        with uploads.stored(files[0], is_archive=True) as key, acting_after_upload(request):
            archives.start_import(key, files[0].name or "", **options)

    return _submit(request, "import", start) if request.method == "POST" else redirect(_PAGE_URL)


def _derive_import_key(request: Request, file: File[bytes]) -> str | None:
    """Includes the file, because a form that Back has restored may send another one."""
    form_key = derive_form_key(request.POST)
    digest = sha256(file.read(MEGABYTE)).hexdigest()[:16]
    file.seek(0)
    return form_key and f"{form_key[:32]}-{file.size}-{digest}"


@signed_in
def job(request: Request, job_id: int) -> HttpResponse:
    """Shows a job's problems, or returns its progress to a script. A POST removes the job."""
    if request.method == "POST":
        archives.remove_job(str(job_id))
        return redirect(_PAGE_URL)
    if is_partial(request):
        return _render_progress(request, str(job_id))
    stored_job = describe_job(archives.get_job(str(job_id))["job"])
    page = archives.list_problems(str(job_id), request.GET.get("cursor"), MAX_LIMIT)
    problems = list(map(translate_problem, page["problems"]))
    template = "settings_job.html"
    return render_list(
        request, template, template, cursor=page["next"], job=stored_job, problems=problems
    )


def _render_progress(request: Request, job_id: str) -> HttpResponse:
    try:
        return render_page(request, "job.html", job=describe_job(archives.get_job(job_id)["job"]))
    except NotFound:  # another tab removed the job; an error would keep this tab polling
        return HttpResponse()


def _submit(request: Request, form: str, start: Callable[[], None]) -> HttpResponse:
    try:
        start()
    except Unauthenticated:
        raise
    except ServiceError as error:
        return _render_overview(
            request, status=422, errors=errors_by_field(error, form), chosen=request.POST.dict()
        )
    return redirect(_PAGE_URL)


def _render_overview(request: Request, **context: Any) -> HttpResponse:
    jobs = archives.list_jobs(limit=MAX_LIMIT)["jobs"]
    return render_page(
        request,
        "settings_data.html",
        identity=find_identity(),
        jobs=list(map(describe_job, jobs)),
        deletion_rule=auto_deletion.find_rule(),
        **context,
    )
