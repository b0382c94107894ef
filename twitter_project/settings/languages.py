"""The languages of the pages, mails and pushes. docs/translating.md explains the catalogues."""

from pathlib import Path

from django.conf.locale import LANG_INFO
from django.core.exceptions import ImproperlyConfigured
from django.utils.translation import to_language

from .environment import env

_CATALOGUES = Path(__file__).parents[1].glob("locale/*/LC_MESSAGES/django.mo")

USE_I18N = True
# The APIs, commands and workers activate no language, so they use this one. The default language
# of the pages is the first of LANGUAGES.
LANGUAGE_CODE = "en"
AVAILABLE_LANGUAGES = ["en", *sorted(to_language(path.parts[-3]) for path in _CATALOGUES)]


def read_languages(text: str) -> list[tuple[str, str]]:
    """Returns the code and the native name of each language in a list such as `de,fr`.

    English is always among them.
    """
    codes = [code.strip().lower() for code in text.split(",") if code.strip()]
    for code in codes:
        if code not in AVAILABLE_LANGUAGES or "name_local" not in LANG_INFO.get(code, {}):
            raise ImproperlyConfigured(
                f"SITE_LANGUAGES: there is no translation for {code!r}; "
                f"choose from {', '.join(AVAILABLE_LANGUAGES)}"
            )
    return [(code, str(LANG_INFO[code]["name_local"])) for code in dict.fromkeys([*codes, "en"])]


LANGUAGES = read_languages(env.str("SITE_LANGUAGES", ""))
