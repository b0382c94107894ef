"""The languages into which the site is translated. docs/translating.md explains the catalogues."""

from pathlib import Path

from django.conf.locale import LANG_INFO
from django.core.exceptions import ImproperlyConfigured
from django.utils.translation import to_language

CATALOGUES_DIR = Path(__file__).parents[1] / "locale"


def list_available_languages() -> list[str]:
    catalogues = CATALOGUES_DIR.glob("*/LC_MESSAGES/django.mo")
    return ["en", *sorted(to_language(path.parts[-3]) for path in catalogues)]


def read_languages(name: str, value: str) -> list[tuple[str, str]]:
    """Returns the code and the native name of each language in a list such as `de,fr`.

    English is always among them.
    """
    codes = [to_language(code) for code in value.replace(",", " ").split()]
    available_codes = list_available_languages()
    for code in codes:
        if code not in available_codes:
            raise ImproperlyConfigured(
                f"{name}: there is no translation for {code!r}; "
                f"choose from {', '.join(available_codes)}"
            )
    return [(code, str(LANG_INFO[code]["name_local"])) for code in dict.fromkeys([*codes, "en"])]
