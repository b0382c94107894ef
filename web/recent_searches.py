"""A visitor's recent searches. They are stored only in a cookie, which is deleted on log-out."""

from collections.abc import Sequence
from datetime import timedelta

from django.core import signing
from django.http import HttpResponse

from web.visitors import SEARCHES_COOKIE, SEARCHES_PATH, Request, cookie_name

MAX_SEARCHES = 6
_COOKIE_LIFETIME = timedelta(days=30)
_MAX_COOKIE_BYTES = 2000


def read(request: Request) -> list[str]:
    """Returns the searches, newest first. Another session's cookie fails the signature check."""
    if request.visitor is None:
        return []
    try:
        return list(signing.loads(request.COOKIES.get(SEARCHES_COOKIE, ""), salt=_salt(request)))
    except signing.BadSignature:
        return []


def add(request: Request, response: HttpResponse, text: str) -> None:
    others = (search for search in read(request) if search.casefold() != text.casefold())
    _write(request, response, [text, *others][:MAX_SEARCHES])


def remove(request: Request, response: HttpResponse, text: str) -> None:
    if others := [search for search in read(request) if search != text]:
        _write(request, response, others)
    else:
        clear(response)


def clear(response: HttpResponse) -> None:
    response.delete_cookie(SEARCHES_COOKIE, path=SEARCHES_PATH)


def _write(request: Request, response: HttpResponse, texts: Sequence[str]) -> None:
    """Sets the cookie, without the oldest searches if it would be too long."""
    for number in range(len(texts), 0, -1):
        value = signing.dumps(texts[:number], salt=_salt(request), compress=True)
        if len(value) <= _MAX_COOKIE_BYTES:
            response.set_cookie(
                SEARCHES_COOKIE,
                value,
                max_age=_COOKIE_LIFETIME,
                path=SEARCHES_PATH,
                httponly=True,
                samesite="Lax",
                secure=request.is_secure(),
            )
            return


def _salt(request: Request) -> str:
    return f"web.searches:{request.COOKIES.get(cookie_name(request))}"
