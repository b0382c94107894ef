"""The language of a new tweet. The browser remembers the last choice in a cookie."""

import re
from functools import lru_cache

from django.conf.global_settings import LANGUAGES
from django.http import HttpRequest, HttpResponse
from django.utils.html import format_html_join
from django.utils.safestring import SafeString

from web.visitors import COOKIE_LIFETIME, TWEET_LANGUAGE_COOKIE

# Django's languages without their regional variants, plus major languages that Django lacks.
_UNSORTED_NAMES = {code: name for code, name in LANGUAGES if "-" not in code} | {
    "am": "Amharic",
    "gu": "Gujarati",
    "ha": "Hausa",
    "tl": "Tagalog",
    "yo": "Yoruba",
    "zh": "Chinese",
}
_NAMES = dict(sorted(_UNSORTED_NAMES.items(), key=lambda pair: pair[1])) | {"": "Other"}
_CODE_END = re.compile("[-,;]")


def choose(request: HttpRequest, form_value: str | None) -> str:
    """Returns the language code to preselect, or "" if the menu does not offer the language.

    The form's value takes precedence over the cookie, and the cookie over `Accept-Language`.
    """
    code = (
        request.COOKIES.get(TWEET_LANGUAGE_COOKIE, of_browser(request))
        if form_value is None
        else form_value
    )
    return code if code in _NAMES else ""


def of_browser(request: HttpRequest) -> str:
    """Returns the browser's first language, or "" if the menu does not offer it."""
    code = _CODE_END.split(request.META.get("HTTP_ACCEPT_LANGUAGE", ""), maxsplit=1)[0]
    return code if code in _NAMES else ""


def remember(response: HttpResponse, code: str) -> None:
    response.set_cookie(
        TWEET_LANGUAGE_COOKIE, code, max_age=COOKIE_LIFETIME, httponly=True, samesite="Lax"
    )


@lru_cache(256)
def render_options(selected_code: str, browser_code: str) -> SafeString:
    """Renders the menu. The composer folds it away while the `data-usual` option is selected."""
    rows = (
        (
            " data-usual" if code == browser_code else "",
            code,
            " selected" if code == selected_code else "",
            name,
        )
        for code, name in _NAMES.items()
    )
    return format_html_join("", '<option{} value="{}"{}>{}</option>', rows)
