"""Carries the notices about what staff did from the log-in to Home, which then needs no query."""

from datetime import timedelta

from django.core import signing
from django.http import HttpRequest, HttpResponse

from operations.responses import PasswordLink, SessionResponse

COOKIE = "password_links"
_COOKIE_LIFETIME = timedelta(days=30)


def remember(response: HttpResponse, login: SessionResponse) -> None:
    if records := [*login.get("password_links", ()), *login.get("interventions", ())]:
        records.sort(key=lambda record: record["made_at"])
        value = signing.dumps(records, salt=f"{COOKIE} {login['user']['id']}")
        response.set_cookie(COOKIE, value, max_age=_COOKIE_LIFETIME, httponly=True, samesite="Lax")


def recall(request: HttpRequest, user_id: int | None) -> list[PasswordLink]:
    if COOKIE not in request.COOKIES:
        return []
    try:
        return list(signing.loads(request.COOKIES[COOKIE], salt=f"{COOKIE} {user_id}"))
    except signing.BadSignature:  # it is for the browser's previous user
        return []
