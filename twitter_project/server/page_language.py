"""Activates the reader's language for a page of the website or of the admin."""

from contextlib import suppress

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase
from django.template.response import SimpleTemplateResponse
from django.utils import translation
from django.utils.cache import patch_vary_headers
from django.utils.translation.trans_real import parse_accept_lang_header

from common.languages import default_language, has_several_languages, is_offered, serving_page_in
from twitter_project.server.routes import Handler


class PageLanguage:
    """A route middleware that restores English before it returns.

    Django's `LocaleMiddleware` leaves the language active, so the API's next response on the same
    thread would be translated.
    """

    def __init__(self, get_response: Handler) -> None:
        self._get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        if not has_several_languages():
            return self._get_response(request)

        language = choose_language(request)
        with serving_page_in(language):
            response = self._get_response(request)
            if isinstance(response, SimpleTemplateResponse):
                response.render()
        if response.get("Content-Type", "").startswith("text/html"):
            response.headers["Content-Language"] = language
            patch_vary_headers(response, ("Cookie", "Accept-Language"))
        return response


def choose_language(request: HttpRequest) -> str:
    """Returns the language of the cookie, or else of the browser, or else the site's default."""
    chosen_language = request.COOKIES.get(settings.LANGUAGE_COOKIE_NAME, "")
    if is_offered(chosen_language):
        return chosen_language
    for accepted, weight in parse_accept_lang_header(request.META.get("HTTP_ACCEPT_LANGUAGE", "")):
        if weight:
            with suppress(LookupError):
                return translation.get_supported_language_variant(accepted)
    return default_language()
