"""Leads the visitor back to an earlier page, but never to another site."""

from urllib.parse import urlsplit

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.utils.http import url_has_allowed_host_and_scheme


def redirect_back(request: HttpRequest, default: str = "/home") -> HttpResponse:
    """Redirects to the page that the form was on, but never to another site."""
    return redirect_within_site(request, request.POST.get("next"), default)


def redirect_within_site(request: HttpRequest, target: str | None, default: str) -> HttpResponse:
    return HttpResponseRedirect(target if target and is_own_url(request, target) else default)


def find_return_url(request: HttpRequest, anchor: str = "") -> str:
    """Returns the page from which a form was opened, or an empty string if it is unknown.

    It relies on the `Referer` header. The link to the form cannot contain the page's URL, because
    the link is part of a tweet's card, which is cached for all pages.
    """
    if request.method == "POST":
        target = request.POST.get("next", "")
        return target if is_own_url(request, target) else ""
    referrer = request.headers.get("Referer", "")
    if not is_own_url(request, referrer):
        return ""
    parts = urlsplit(referrer)._replace(scheme="", netloc="", fragment=anchor)
    is_form = parts.path in (request.path, "/login", "/signup")
    return parts.geturl() if not is_form and is_own_url(request, parts.geturl()) else ""


def is_own_url(request: HttpRequest, url: str) -> bool:
    return url_has_allowed_host_and_scheme(url, {request.get_host()}, request.is_secure())
