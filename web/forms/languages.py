"""The language of a new tweet. The browser remembers the last choice in a cookie."""

import re
import unicodedata

from django.conf.global_settings import LANGUAGES
from django.http import HttpRequest, HttpResponse
from django.utils.html import format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop, pgettext

from common.languages import memoize_by_language
from web.cookies import COOKIE_LIFETIME
from web.visitors import TWEET_LANGUAGE_COOKIE

# Django's languages without their regional variants, plus major languages that Django lacks.
_NAMES = {code: name for code, name in LANGUAGES if "-" not in code} | {
    "am": gettext_noop("Amharic"),
    "gu": gettext_noop("Gujarati"),
    "ha": gettext_noop("Hausa"),
    "tl": gettext_noop("Tagalog"),
    "yo": gettext_noop("Yoruba"),
    "zh": gettext_noop("Chinese"),
}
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


@memoize_by_language(256)
def render_options(selected_code: str, browser_code: str) -> SafeString:
    """Renders the menu. The composer folds it away while the `data-usual` option is selected."""
    rows = (
        (
            " data-usual" if code == browser_code else "",
            code,
            " selected" if code == selected_code else "",
            name,
        )
        for code, name in _list_choices()
    )
    return format_html_join("", '<option{} value="{}"{}>{}</option>', rows)


def _list_choices() -> list[tuple[str, str]]:
    """Returns each code with its translated name. The order ignores case and accents."""
    choices = [(code, _(name)) for code, name in _NAMES.items()]
    choices.sort(key=lambda choice: unicodedata.normalize("NFKD", choice[1].casefold()))
    return [*choices, ("", pgettext("language", "Other"))]
