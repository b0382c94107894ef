"""Decides in which language the site speaks. The language of a tweet is another matter."""

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from contextvars import ContextVar
from functools import lru_cache, wraps
from typing import Any, cast

from django.conf import settings
from django.utils import formats, translation

ENGLISH = "en"
MAX_CODE_LENGTH = 16  # one of the longest is zh-hant

_page_language: ContextVar[str] = ContextVar("page_language", default="")


def current_language() -> str:
    """Returns the active language, which is English outside pages, mails and pushes."""
    return translation.get_language() or ENGLISH


def default_language() -> str:
    code: str = settings.LANGUAGES[0][0]
    return code


def is_offered(language: str | None) -> bool:
    return any(language == code for code, _ in settings.LANGUAGES)


def offered_or_default(language: str | None) -> str:
    """Returns a stored choice, or the default if there is none or the site has dropped it."""
    return language if language and is_offered(language) else default_language()


def has_several_languages() -> bool:
    return len(settings.LANGUAGES) > 1


@contextmanager
def serving_page_in(language: str) -> Iterator[None]:
    """Activates the language that the reader of a page has chosen."""
    token = _page_language.set(language)
    try:
        with translation.override(language):
            yield
    finally:
        _page_language.reset(token)


def find_page_language() -> str:
    """Returns the language of the page that is being served.

    It is empty for the APIs, and on a site with one language, whose readers have chosen nothing.
    """
    return _page_language.get()


def in_english() -> AbstractContextManager[None]:
    """Activates English, for a text that is stored or that programs read."""
    return translation.override(ENGLISH)


def format_number(number: int) -> str:
    """Groups the digits as the active language does: 1,234 in English, and 1.234 in German."""
    return formats.number_format(number, force_grouping=True)


def memoize_by_language[Function: Callable[..., Any]](
    max_entries: int,
) -> Callable[[Function], Function]:
    """Works like `lru_cache`, for a function whose result contains translated text."""

    def decorate(function: Function) -> Function:
        @lru_cache(max_entries)
        def call_in(_language: str, /, *arguments: Any, **keywords: Any) -> Any:
            return function(*arguments, **keywords)

        @wraps(function)
        def call(*arguments: Any, **keywords: Any) -> Any:
            return call_in(current_language(), *arguments, **keywords)

        return cast(Function, call)

    return decorate
