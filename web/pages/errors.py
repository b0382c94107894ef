"""Turns the errors of operations into error pages, or into redirects to the log-in page."""

from contextlib import suppress
from urllib.parse import quote

from django.http import HttpResponse, HttpResponseRedirect
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from common.errors import (
    OUTAGES,
    NotFound,
    ServiceError,
    TooMany,
    Unauthenticated,
    Unavailable,
)
from common.field_errors import base_name
from common.http.exceptions import STATUS
from common.http.multipart import MULTIPART
from web.pages.field_errors import describe_problem
from web.pages.rendering import is_partial, render_page
from web.visitors import (
    Request,
    cookie_name,
    discard_session,
    forget_account,
)
from web.wording import reword

# The heading and the text of an error page. Other errors show their own message.
_ERROR_TEXTS = {
    NotFound: (
        gettext_lazy("There is nothing here"),
        gettext_lazy("It may have been deleted, or is not for everyone."),
    ),
    TooMany: (
        gettext_lazy("That was a little fast"),
        gettext_lazy("Wait a moment, then try again."),
    ),
    Unavailable: (
        gettext_lazy("A part of the site is down"),
        gettext_lazy("Nothing is lost. Try again in a moment."),
    ),
}
# A request that failed with one of these statuses may succeed later.
RETRYABLE_STATUSES = (STATUS[TooMany], STATUS[Unavailable])


def outage_error() -> Unavailable:
    return Unavailable(_("a part of the site is down: try again in a moment"))


def render_error(request: Request, error: ServiceError) -> HttpResponse:
    if isinstance(error, Unauthenticated) and request.is_session_unavailable:
        error = outage_error()
    if isinstance(error, Unauthenticated):
        return _leave_ended_session(request)
    status = STATUS[type(error)]
    if is_partial(request):  # the script shows the reason on the open page
        reason = capfirst(first_message(error))
        response = HttpResponse(status=status, headers={"X-Reason": quote(reason, safe=" ,:;")})
        if error.fields:
            response["X-Field"] = base_name(next(iter(error.fields)))
        if isinstance(error, TooMany):
            response["Retry-After"] = error.retry_after
        return response
    heading, text = _ERROR_TEXTS.get(type(error), (_("That did not work"), first_message(error)))
    can_retry = request.form_path and request.method == "POST" and status in RETRYABLE_STATUSES
    form_fields = list(request.POST.lists()) if can_retry else []
    # The profile of a user who blocks the visitor looks like a missing page. The visitor must still
    # be able to report that user, so every 404 under a profile offers a report link.
    offers_report = isinstance(error, NotFound) and request.path.startswith("/@")
    return render_page(
        request,
        "error.html",
        status=status,
        heading=str(heading),
        text=str(text),
        sent=form_fields,
        # The retry must be multipart too, because the texts may be too long for a URL-encoded form.
        is_upload=request.content_type == MULTIPART,
        offers_report=offers_report,
    )


def _leave_ended_session(request: Request) -> HttpResponse:
    """Forgets a session that was ended elsewhere, so that the log-in page does not redirect back.

    The response to a script leaves the cookies alone, because it may arrive after a page has set
    those of a new session. Turning two-step log-in on causes that race.
    """
    response = redirect_to_login(request)
    if is_partial(request):
        with suppress(*OUTAGES):
            discard_session(request)
    else:
        response.delete_cookie(cookie_name(request))
        forget_account(response)
    return response


def redirect_to_login(request: Request) -> HttpResponse:
    """Redirects to the log-in page, which then leads back to the requested page or the form."""
    if request.is_session_unavailable:
        return render_error(request, outage_error())
    if is_partial(request):
        return HttpResponse(status=401)
    is_post = request.method == "POST"
    target = (request.form_path or "/home") if is_post else request.get_full_path()
    return HttpResponseRedirect(f"/login?next={quote(target, safe='/')}")


def first_message(error: ServiceError) -> str:
    """Returns a sentence about the error's first field, or else the error's own message."""
    return next(iter(sentences_by_field(error).values()))[0]


def sentences_by_field(error: ServiceError, field: str = "form") -> dict[str, list[str]]:
    """Works like `errors_by_field`, for a form that shows its errors apart from their fields."""
    sentences = {
        name: [reword(describe_problem(name, problem)) for problem in problems]
        for name, problems in error.fields.items()
    }
    return sentences or errors_by_field(error, field)


def errors_by_field(error: ServiceError, field: str = "form") -> dict[str, list[str]]:
    """Returns the error's messages by field. A message without a field goes under `field`."""
    # `SUSPENDED_MESSAGE` is raised in English, because code compares it.
    fields = error.fields or {field: [_(error.message)]}
    return {name: list(map(reword, problems)) for name, problems in fields.items()}
