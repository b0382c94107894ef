"""Finds the files that contain the site's texts, and extracts the marked ones."""

import io
import re
from collections.abc import Iterator
from pathlib import Path

import django
from babel.messages import Catalog
from babel.messages.extract import DEFAULT_KEYWORDS, extract
from django.conf import settings
from django.utils.translation.template import templatize

ROOT = Path(__file__).parents[2]
LOCALE_DIR = ROOT / "twitter_project" / "locale"
DOMAINS = ("django", "djangojs")

_UNTRANSLATED_PACKAGES = ("tests", "benchmarks", "deploy")
_KEYWORDS = DEFAULT_KEYWORDS | {
    "gettext_lazy": None,
    "gettext_noop": None,
    "ngettext_lazy": (1, 2),
    "pgettext_lazy": ((1, "c"), 2),
    "npgettext_lazy": ((1, "c"), 2, 3),
}
_JINJA_OPTIONS = {"trimmed": "true", "newstyle_gettext": "true", "silent": "false"}
_SCRIPT_OPTIONS = {"parse_template_string": "true"}


def list_python_files() -> list[Path]:
    packages = (path.parent for path in ROOT.glob("*/__init__.py"))
    return sorted(
        path
        for package in packages
        if package.name not in _UNTRANSLATED_PACKAGES
        for path in package.rglob("*.py")
        if not {"migrations", "generated"} & set(path.relative_to(ROOT).parts)
    )


def list_page_templates() -> list[Path]:
    return sorted(ROOT.glob("web/jinja2/web/*.html"))


def list_help_pages() -> list[Path]:
    return sorted(ROOT.glob("web/help/*.md"))


def list_admin_templates() -> list[Path]:
    return sorted(ROOT.glob("*/templates/**/*.html"))


def list_scripts() -> list[Path]:
    return sorted(ROOT.glob("web/static/web/*.js"))


def extract_texts(domain: str) -> Catalog:
    """Returns the domain's marked texts, with their files but without line numbers."""
    catalogue = Catalog(domain=domain, fuzzy=False)
    for path, method, source in _read_sources(domain):
        texts = extract(
            method,
            io.BytesIO(source.encode()),
            keywords=_KEYWORDS,
            comment_tags=["Translators:"],
            options=_JINJA_OPTIONS | _SCRIPT_OPTIONS,
            strip_comment_tags=True,
        )
        location = (path.relative_to(ROOT).as_posix(), 0)
        for _, text, comments, context in texts:
            catalogue.add(text, locations=[location], auto_comments=comments, context=context)
    return catalogue


def _read_sources(domain: str) -> Iterator[tuple[Path, str, str]]:
    """Yields each file with the name of Babel's extractor for it, and with the text to read."""
    if domain == "djangojs":
        yield from ((path, "javascript", path.read_text("utf-8")) for path in list_scripts())
        return
    for path in [*list_page_templates(), *list_help_pages()]:
        yield path, "jinja2.ext:babel_extract", path.read_text("utf-8")
    for path in list_python_files():
        source = path.read_text("utf-8")
        if "gettext" in source:
            yield path, "python", source
    for path in list_admin_templates():
        yield path, "python", _convert_to_python(path.read_text("utf-8"))


def _convert_to_python(template: str) -> str:
    """Turns a Django template into calls of `gettext`, among filler that Python can tokenize."""
    if not settings.configured:
        settings.configure()
        django.setup()
    return re.sub(r"^[ \t]+", "", templatize(template), flags=re.MULTILINE)
