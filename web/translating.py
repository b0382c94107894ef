"""Gives templates the functions of `jinja2.ext.i18n`, in its new style, but memoized.

With Jinja2's `install_gettext_translations`, each text would look up the thread's language and
search the catalogue, which makes a page two thirds slower. A page here looks the language up once.
"""

from collections.abc import Callable
from functools import cache, lru_cache
from typing import Any

from django.utils import translation
from jinja2 import Template
from markupsafe import Markup

from common.languages import current_language

# Templates trust a translation as HTML. `make check` refuses one that adds markup to its source.
_trust = Markup
# A language has about half as many texts in templates.
_MAX_TEXTS = 4096


class TranslatingTemplate(Template):
    def render(self, *args: Any, **kwargs: Any) -> str:
        return super().render(*args, **kwargs, **_make_functions(current_language()))


@cache
def _make_functions(_language: str) -> dict[str, Callable[..., Markup]]:
    """Returns functions with a cache of their own. Call them only while the language is active."""

    @lru_cache(_MAX_TEXTS)
    def look_up(text: str) -> Markup:
        return _trust(translation.gettext(text))

    @lru_cache(_MAX_TEXTS)
    def look_up_without_values(text: str) -> Markup:
        return look_up(text) % {}

    def gettext(text: str, /, **values: object) -> Markup:
        return look_up(text) % values if values else look_up_without_values(text)

    return {"_": gettext, "gettext": gettext}


def _gettext(text: str, /, **values: object) -> Markup:
    return _make_functions(current_language())["gettext"](text, **values)


def _pgettext(context: str, text: str, /, **values: object) -> Markup:
    return _trust(translation.pgettext(context, text)) % values


def _ngettext(singular: str, plural: str, number: int, /, **values: object) -> Markup:
    return _trust(translation.ngettext(singular, plural, number)) % {"num": number, **values}


def _npgettext(
    context: str, singular: str, plural: str, number: int, /, **values: object
) -> Markup:
    text = translation.npgettext(context, singular, plural, number)
    return _trust(text) % {"num": number, **values}


# Imported macros outlive a request and do not see a page's context, so they use these.
GLOBALS: dict[str, Callable[..., Markup]] = {
    "_": _gettext,
    "gettext": _gettext,
    "pgettext": _pgettext,
    "ngettext": _ngettext,
    "npgettext": _npgettext,
}
