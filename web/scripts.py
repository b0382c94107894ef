"""The tags that load a page's JavaScript modules, and the catalogue that translates them."""

import hashlib
import re
from pathlib import Path
from typing import NamedTuple

from django.http import HttpRequest
from django.templatetags.static import static
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.views.i18n import JavaScriptCatalog

from common.languages import memoize_by_language

_STATIC_DIR = Path(__file__).parent / "static"
_MAIN_MODULE = "web/app.js"
# Matches only static imports. A dynamic `import()` loads its module on demand.
_IMPORT_PATTERN = re.compile(r'^import (?:[^";]+ from )?"\./(.+?)"', re.MULTILINE)
_MAX_LANGUAGES = 32


class Catalogue(NamedTuple):
    script: bytes
    digest: str


@memoize_by_language(_MAX_LANGUAGES)
def render_catalogue() -> Catalogue:
    """Returns our `djangojs` texts in the active language, without those of the admin."""
    script = JavaScriptCatalog(packages=["twitter_project"]).get(HttpRequest()).content
    return Catalogue(script, hashlib.sha256(script).hexdigest()[:12])


def load_module(name: str) -> SafeString:
    """Returns the module's script tag, and preload tags so that its imports load in parallel.

    This filter reads the modules from disk. Apply it to a constant, so that Jinja2 evaluates it
    only once, when it compiles the template.
    """
    preloaded = set() if name == _MAIN_MODULE else _find_imports(_MAIN_MODULE)
    urls = [(static(imported),) for imported in sorted(_find_imports(name) - preloaded)]
    preloads = format_html_join("", '<link rel="modulepreload" href="{}">', urls)
    return format_html('<script src="{}" type="module"></script>{}', static(name), preloads)


def _find_imports(name: str) -> set[str]:
    """Returns the module's direct and indirect imports. Circular imports are allowed."""
    modules, pending_modules = {name}, [name]
    while pending_modules:
        source = (_STATIC_DIR / pending_modules.pop()).read_text(encoding="utf-8")
        imports = {f"web/{file}" for file in _IMPORT_PATTERN.findall(source)}
        pending_modules += imports - modules
        modules |= imports
    return modules - {name}
