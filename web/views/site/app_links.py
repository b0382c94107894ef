"""Redirects the paths that are hard-coded in Mastodon's official apps to our equivalent pages."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect

PAGES = {
    "auth/edit": "/settings",
    "auth/password/new": "/forgot",
    "terms": "/about/rules",
    "privacy-policy": "/about/privacy",
}


def forward(request: HttpRequest, kind: str) -> HttpResponse:
    return redirect(PAGES[kind])
