"""Saves the text of a form that could not be sent, after a log-out, an outage or an upgrade.

The text is saved in a cookie, because a URL would end up in the browser's history and in logs. If
the text is too long for a cookie, it remains in the page, from which the user can resubmit it.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any
from urllib.parse import quote

from django.contrib import messages
from django.core import signing
from django.http import HttpResponse, QueryDict
from django.urls import is_valid_path
from django.utils.translation import gettext as _

from common.errors import ServiceError, TooMany, Unauthenticated
from common.http import multipart
from web.pages.decorators import signed_in
from web.pages.errors import RETRYABLE_STATUSES, render_error
from web.pages.rendering import is_partial, render_page
from web.visitors import Request

_COOKIE = "unsent"
_COOKIE_SECONDS = 3600
_MAX_COOKIE_BYTES = 2800  # by default nginx allows 4 kB for all headers of a response
# Marks a saved form whose files were lost. The name of the clicked submit button is lost too, so
# the composer shows such a form again instead of posting it.
LOST_FILES_FIELD = "lost_files"


def form_page(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Decorates a view like `signed_in`, and restores a saved form in `request.saved_form`."""

    @signed_in
    def signed_in_view(request: Request, **kwargs: Any) -> HttpResponse:
        if LOST_FILES_FIELD in request.saved_form and request.method != "POST":
            messages.error(
                request, _("Your text is kept. Add your files and their descriptions again.")
            )
        return view(request, **kwargs)

    @wraps(view)
    def wrapper(request: Request, **kwargs: Any) -> HttpResponse:
        request.form_path = request.path
        if not is_partial(request):
            request.saved_form = _read(request)
        response = signed_in_view(request, **kwargs)
        if _must_save_form(request, response):
            if request.method == "POST":
                return _save_form(request, request.POST, response)
        elif request.saved_form:
            response.delete_cookie(_COOKIE)
        return response

    vars(wrapper)["keeps_text"] = True
    return wrapper


def submitted_or_saved_form(request: Request) -> QueryDict:
    """Returns the submitted form, or else the one that `form_page` restored. It may be empty."""
    return request.POST or request.saved_form


def keep_form(request: Request, response: HttpResponse) -> bool:
    """Saves the submitted form for its page, without its files. Returns False if it is too long."""
    form = request.POST.copy()
    if request.FILES:
        form[LOST_FILES_FIELD] = "yes"
    value = _dump(request, form)
    _set_cookie(response, value)
    return bool(value)


def refuse_upload(request: Request, error: ServiceError) -> HttpResponse:
    """Returns the response to a form whose files were refused before its view ran.

    Only the fields that precede the files are kept, so templates put the file fields last.
    """
    route = is_valid_path(request.path_info)
    keeps_text = route and hasattr(route.func, "keeps_text") and not is_partial(request)
    if not (keeps_text and isinstance(error, Unauthenticated | TooMany)):
        return render_error(request, error)
    form = (request.POST or multipart.read_leading_fields(request)).copy()
    if not form:
        return render_error(request, error)
    form[LOST_FILES_FIELD] = "yes"
    if isinstance(error, Unauthenticated) and not request.is_session_unavailable:
        request.form_path = request.path
        return _save_form(request, form, render_error(request, error))
    value = _dump(request, form)
    reason = error.message if isinstance(error, TooMany) else _("a part of the site is down")
    status = 429 if isinstance(error, TooMany) else 503
    response = _render_unsent(request, form, status=status, reason=reason, is_kept=bool(value))
    return _set_cookie(response, value)


def _must_save_form(request: Request, response: HttpResponse) -> bool:
    """Returns whether the form must be saved until the user logs in or an outage ends.

    A form that a script has sent during an outage is not saved, because the open page still has it.
    """
    if response.status_code in RETRYABLE_STATUSES:
        return not is_partial(request)
    return response.status_code == 401 or response.get("Location", "").startswith("/login?")


def _save_form(request: Request, form: QueryDict, response: HttpResponse) -> HttpResponse:
    value = _dump(request, form)
    # The error page for an outage contains the form, so it works even without the cookie.
    if value or response.status_code in RETRYABLE_STATUSES:
        return _set_cookie(response, value)
    # Respond with 403, because after a 401 the script would navigate away and lose the text.
    if is_partial(request):
        reason = _("Your session has ended. Log in in another tab, then send this again.")
        response.status_code, response["X-Reason"] = 403, quote(reason, safe=" ,:;")
        return response
    page = _render_unsent(
        request, form, status=403, reason=_("your session has ended"), must_log_in=True
    )
    page.cookies = response.cookies
    return page


def _render_unsent(request: Request, form: QueryDict, **context: Any) -> HttpResponse:
    return render_page(
        request, "unsent.html", form=form, has_lost_files=LOST_FILES_FIELD in form, **context
    )


def _dump(request: Request, form: QueryDict) -> str:
    """Returns the cookie's value, which is empty if the form is too long."""
    value = signing.dumps([request.path, form.urlencode()], compress=True)
    return value if len(value) < _MAX_COOKIE_BYTES else ""


def _set_cookie(response: HttpResponse, value: str) -> HttpResponse:
    if value:
        response.set_cookie(_COOKIE, value, max_age=_COOKIE_SECONDS, httponly=True, samesite="Lax")
    return response


def _read(request: Request) -> QueryDict:
    """Returns the form that was saved for this page and visitor, or else an empty form."""
    try:
        path, text = signing.loads(request.COOKIES.get(_COOKIE, ""), max_age=_COOKIE_SECONDS)
    except signing.BadSignature:
        return QueryDict()
    form = QueryDict(text)
    is_own = form.get("visitor") in (None, str(request.viewer_id))
    return form if path == request.path and is_own else QueryDict()
