"""Refuses the requests of a page that was opened before an upgrade, and gives its text back.

A refused form is never sent again automatically, because its fields may have changed their meaning.
The member gets a new page with the text, and sends that. `static/web/requests.js` reloads a page
whose background request was refused.
"""

import re
from collections.abc import Callable
from typing import cast
from urllib.parse import quote

from django.contrib import messages
from django.core import signing
from django.http import HttpRequest, HttpResponse, HttpResponseBase, HttpResponseRedirect
from django.utils.translation import gettext as _

from web.forms import unsent
from web.pages.redirects import is_own_url
from web.pages.rendering import is_partial, render_page
from web.pages.version import VERSION_FIELD, VERSION_HEADER, page_version
from web.visitors import Request

# The fields whose text is given back. No password, code or token has one of these names.
TEXT_FIELD_PATTERN = re.compile(
    r"content(_warning)?|to_names|(poll|alt)_[0-9]+|media_alt|text|reason|note|phrase|folder"
    r"|(user|display_)?name|bio|location|website|field_(name|value)|email|(old_|new_)?account|domain"
    r"|time|zone|after_days|keep_from_likes|description|slug|claim|usernames"
)
_OUTDATED_STATUS = 412
_MAX_FLASHED_BYTES = 1500  # the cookie of flash messages holds 2 kB


def takes_any_version[View: Callable[..., HttpResponseBase]](view: View) -> View:
    """Marks a view that must work without a current page. It must not depend on a form's fields."""
    vars(view)["takes_any_version"] = True
    return view


class OutdatedPages:
    """Checks the version of each POST and of each request for a partial, before the view runs."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self._get_response = get_response

    def __call__(self, django_request: HttpRequest) -> HttpResponseBase:
        request = cast(Request, django_request)
        if request.method != "POST" and not is_partial(request):
            return self._get_response(request)
        assert request.resolver_match
        view = request.resolver_match.func
        version = request.headers.get(VERSION_HEADER) or request.POST.get(VERSION_FIELD)
        if version == page_version() or hasattr(view, "takes_any_version"):
            return self._get_response(request)

        is_htmx = "HX-Current-URL" in request.headers
        if request.method == "POST" and (is_htmx or not is_partial(request)):
            response = _refuse_form(request, has_form_page=hasattr(view, "keeps_text"))
        else:
            response = _refuse_script(_("The site was updated. Reload this page, and try again."))
        response["Cache-Control"] = "no-store"
        # An app's popup may be on its way to the consent page: see `keeps_opener`.
        response["Cross-Origin-Opener-Policy"] = "unsafe-none"
        return response


def _refuse_form(request: Request, *, has_form_page: bool) -> HttpResponse:
    """Leads to a new page that has the form's text.

    A view with `form_page` restores the whole form. For other views, flash messages carry the texts
    back to the form's page. A text that fits no cookie is shown at once, or stays in the open page.
    """
    notice = _(
        "The site was updated, so nothing was sent or changed. Check the form, and try again."
    )
    response = _redirect(request, request.get_full_path())
    if has_form_page and unsent.keep_form(request, response):
        messages.error(request, notice)
        return response

    texts = [
        (name, text)
        for name, values in request.POST.lists()
        if TEXT_FIELD_PATTERN.fullmatch(name)
        for text in values
        if text.strip()
    ]
    is_too_long = len(signing.dumps(texts, compress=True)) > _MAX_FLASHED_BYTES
    if is_partial(request) and (is_too_long or has_form_page):
        return _refuse_script(_("The site was updated. Copy your text, and reload this page."))
    messages.error(request, notice)
    for name, text in texts:
        messages.info(request, text, extra_tags=name)
    referrer = request.headers.get("Referer", "")
    page_url = referrer if is_own_url(request, referrer) else "/"
    if is_too_long or has_form_page:
        return render_page(request, "outdated.html", status=_OUTDATED_STATUS, page_url=page_url)
    return _redirect(request, page_url)


def _redirect(request: Request, url: str) -> HttpResponse:
    if is_partial(request):
        return HttpResponse(status=_OUTDATED_STATUS, headers={"HX-Redirect": url})
    return HttpResponseRedirect(url, status=303)


def _refuse_script(reason: str) -> HttpResponse:
    return HttpResponse(status=_OUTDATED_STATUS, headers={"X-Reason": quote(reason, safe=" ,:;")})
