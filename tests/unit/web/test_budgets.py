"""The size of the scripts and styles that a page loads before any press."""

import gzip
import re
from functools import cache
from pathlib import Path

import pytest
from django.contrib.staticfiles import finders

import web

TEMPLATES = Path(web.__file__).parent / "jinja2"
# A template names other templates and static files. A call of `import()` waits for a press.
REFERENCES = {
    ".html": re.compile(r"""["'](\w+/[\w./-]+\.(?:html|js|css))["']"""),
    ".js": re.compile(r'(?:\bfrom|^import) "\./(.+?)"', re.MULTILINE),
    ".css": re.compile(r'@import url\("(.+?)"\)'),
}


@cache
def find_references(file: Path) -> set[Path]:
    names = REFERENCES[file.suffix].findall(file.read_text())
    if file.suffix != ".html":
        return {file.parent / name for name in names}
    return {Path(finders.find(name) or TEMPLATES / name) for name in names}


def find_loaded(template: Path) -> set[Path]:
    found = {template}
    while more := set().union(*map(find_references, found)) - found:
        found |= more
    return found


@cache
def compressed_size(file: Path) -> int:
    return len(gzip.compress(file.read_bytes()))


@pytest.mark.parametrize(("suffix", "budget"), [(".js", 50_000), (".css", 30_000)])
def test_scripts_and_styles_stay_small(suffix: str, budget: int) -> None:
    sizes = {
        page.name: sum(compressed_size(file) for file in find_loaded(page) if file.suffix == suffix)
        for page in TEMPLATES.rglob("*.html")
    }

    assert {name: size for name, size in sizes.items() if size > budget} == {}


def test_the_budget_counts_what_is_loaded_indirectly() -> None:
    names = {file.name for file in find_loaded(TEMPLATES / "web/home.html")}

    assert {"htmx-2.min.js", "updates.js", "icons.css", "stories.css"} <= names
    assert "viewer.js" not in names
