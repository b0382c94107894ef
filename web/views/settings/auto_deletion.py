"""The settings page for automatic deletion, and its notices on other pages."""

from contextlib import suppress
from typing import Any
from urllib.parse import urlencode

from django.contrib import messages
from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from common.errors import Invalid, Malformed, TooMany, Unavailable
from hydration.shapes import Json
from tweets import operations as tweets
from web.identities import get_identity
from web.pages.decorators import signed_in
from web.pages.errors import errors_by_field
from web.pages.rendering import render_page
from web.pages.submitting import handle_form
from web.visitors import Request

_PAGE_URL = "/settings/auto-deletion"
# This cookie says that no deletion is about to begin, so that Home need not ask on every visit.
_CHECKED_COOKIE = "deletion_checked"
_CHECKED_SECONDS = 300
_EXCEPTIONS = {
    "keep_pinned": gettext_lazy("Pinned posts"),
    "keep_bookmarked": gettext_lazy("Posts that I have bookmarked"),
    "keep_messages": gettext_lazy("Direct messages"),
    "keep_imported": gettext_lazy("Imported posts"),
    "keep_media": gettext_lazy("Posts with pictures, videos, sounds or documents"),
    "keep_polls": gettext_lazy("Polls"),
    "keep_reposts": gettext_lazy("Reposts"),
}
_NUMBERS = ("after_days", "keep_from_likes")
_SUGGESTED_RULE = {"after_days": 365} | dict.fromkeys(
    ("keep_pinned", "keep_bookmarked", "keep_messages", "keep_imported"), True
)


@signed_in
def overview(request: Request) -> HttpResponse:
    """Shows the rule's form, or what the submitted rule would delete.

    That form uses GET, so that its values survive a confirmation by single sign-on.
    """
    if "off" in request.POST:
        tweets.end_auto_deletion()
        messages.success(request, _("Automatic deletion is off."))
        return redirect(_PAGE_URL)

    form = request.POST or request.GET
    if "after_days" not in form or "change" in form:
        return _render_form(request, form)
    try:
        rule = _read_rule(form)
        preview = tweets.preview_auto_deletion(**rule)
    except (Invalid, Malformed) as error:
        return _render_form(request, form, status=422, errors=errors_by_field(error))

    def save() -> HttpResponse:
        tweets.set_auto_deletion(password=request.POST.get("password"), **rule)
        messages.success(request, _("Automatic deletion begins in 24 hours."))
        response = redirect(_PAGE_URL)
        response.delete_cookie(_CHECKED_COOKIE)
        return response

    values = {name: value for name, value in rule.items() if value}
    return handle_form(
        request,
        "auto_deletion_confirm.html",
        save,
        values=values,
        url=f"{_PAGE_URL}?{urlencode(values)}",
        preview=preview,
        exceptions=_EXCEPTIONS,
        identity=get_identity(),
    )


def _read_rule(form: QueryDict) -> Json:
    rule: Json = {name: name in form for name in _EXCEPTIONS}
    for name in _NUMBERS:
        try:
            rule[name] = int(form.get(name, "")[:12]) if form.get(name) else None
        except ValueError:
            raise Invalid.of_field(name, _("must be a whole number")) from None
    return rule


def _render_form(request: Request, form: QueryDict, **context: Any) -> HttpResponse:
    rule = tweets.get_auto_deletion()["auto_deletion"]
    values = form.dict() if "after_days" in form else rule or _SUGGESTED_RULE
    return render_page(
        request, "auto_deletion.html", rule=rule, values=values, exceptions=_EXCEPTIONS, **context
    )


def find_notice(request: Request) -> Json | None:
    """Returns `starts_at` for Home's notice, or None if it was not checked."""
    if request.COOKIES.get(_CHECKED_COOKIE) != str(request.viewer_id):
        with suppress(Unavailable):
            return tweets.get_deletion_start()
    return None


def remember_no_notice(request: Request, response: HttpResponse) -> None:
    if "HTTP_SEC_PURPOSE" in request.META:  # a prefetch changes nothing
        return
    response.set_cookie(
        _CHECKED_COOKIE,
        str(request.viewer_id),
        max_age=_CHECKED_SECONDS,
        httponly=True,
        samesite="Lax",
    )


def find_rule() -> Json | None:
    """Returns the visitor's rule for the import page, which also works without it."""
    with suppress(Unavailable, TooMany):
        rule: Json | None = tweets.get_auto_deletion()["auto_deletion"]
        return rule
    return None
