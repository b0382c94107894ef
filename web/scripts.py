"""The tags that load a page's JavaScript modules."""

import re
from pathlib import Path

from django.templatetags.static import static
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

_STATIC_DIR = Path(__file__).parent / "static"
_MAIN_MODULE = "web/app.js"
# A call of `import()` does not match: its module loads on demand.
_IMPORT_PATTERN = re.compile(r'^import (?:[^";]+ from )?"\./(.+?)"', re.MULTILINE)


def load_module(name: str) -> SafeString:
    """Returns the module's tag, and preloads for its imports, which then load in parallel.

    It reads the modules. Give it a constant, so that Jinja2 calls it only when it compiles.
    """
    preloaded = set() if name == _MAIN_MODULE else _find_imports(_MAIN_MODULE)
    urls = [(static(imported),) for imported in sorted(_find_imports(name) - preloaded)]
    preloads = format_html_join("", '<link rel="modulepreload" href="{}">', urls)
    return format_html('<script src="{}" type="module"></script>{}', static(name), preloads)


def _find_imports(name: str) -> set[str]:
    """Includes indirect imports, which may be circular."""
    modules, unread = {name}, [name]
    while unread:
        source = (_STATIC_DIR / unread.pop()).read_text(encoding="utf-8")
        imports = {f"web/{file}" for file in _IMPORT_PATTERN.findall(source)}
        unread += imports - modules
        modules |= imports
    return modules - {name}
