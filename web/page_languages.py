"""Keeps a reader's language in a cookie, so that pages need no query, and in their account."""

from contextlib import suppress

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.utils.translation import to_locale

from accounts import operations as accounts
from common.errors import OUTAGES, ServiceError
from common.http.throttling import client_address
from common.languages import has_several_languages, is_offered
from grpc_services.people import acting
from web.cookies import COOKIE_LIFETIME

# It holds a choice that somebody has made while logged out, until the next log-in.
_STRANGERS_COOKIE = "chosen_language"
_MACHINE_COMMENT = b"\n# machine-translated"


def is_machine_translated(language: str) -> bool:
    """Returns whether an entry of the language's catalogues still waits for a reviewer."""
    catalogues = settings.CATALOGUES_DIR.glob(f"{to_locale(language)}/LC_MESSAGES/*.po")
    return any(_MACHINE_COMMENT in path.read_bytes() for path in catalogues)


def remember(response: HttpResponse, language: str, *, is_stranger: bool = False) -> None:
    for name in (settings.LANGUAGE_COOKIE_NAME, *([_STRANGERS_COOKIE] if is_stranger else [])):
        response.set_cookie(name, language, max_age=COOKIE_LIFETIME, httponly=True, samesite="Lax")


def synchronize(request: HttpRequest, response: HttpResponse, *, token: str) -> None:
    """Gives a browser that logs in the account's language.

    An account without a language gets the one that was chosen before the log-in, but never that of
    the browser's previous member. The log-in succeeds even if this fails.
    """
    if not has_several_languages():
        return
    strangers_language = request.COOKIES.get(_STRANGERS_COOKIE, "")
    response.delete_cookie(_STRANGERS_COOKIE)
    with suppress(ServiceError, *OUTAGES), acting(token=token, address=client_address(request)):
        stored_language = accounts.get_preferences().get("page_language", "")
        if is_offered(stored_language):
            remember(response, stored_language)
        elif is_offered(strangers_language):
            accounts.update_preferences(page_language=strangers_language)
        else:
            response.delete_cookie(settings.LANGUAGE_COOKIE_NAME)
