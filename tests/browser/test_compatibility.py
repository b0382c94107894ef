"""Our scripts and styles use only what the oldest supported browsers have, or list a fallback."""

import re
from importlib.metadata import files
from pathlib import Path

import httpx
import pytest

from tests.support.commands import ROOT
from tests.support.compatibility.features import (
    OLDEST_BROWSERS,
    Allowance,
    Use,
    find_newer_uses,
    list_stale,
    list_unlisted,
    read_allowances,
)
from tests.support.plugins.programs import require_program

pytestmark = pytest.mark.long

ALLOWANCES = read_allowances(Path(__file__).with_name("newer_features.toml"))
OWN_FILES = ("*/static/**/*.js", "*/static/**/*.css", "web/*.js", "archives/writing/pages/*.css")
# The pages load htmx minified. The admin's copies of jQuery, Select2 and XRegExp, and Swagger UI,
# are left out, because they are bundles that test for the features which they use.
PACKAGE_FILES = {
    "django-htmx": r".*/htmx-2\.js",
    "django": r"django/contrib/admin/static/(?!.*/vendor/).*\.(js|css)",
}

NEWER_STYLES = {
    ":root { --ink: light-dark(#000, #fff) }": "css.types.color.light-dark",
    "a { border: 1px solid color-mix(in srgb, red, blue) }": "css.types.color.color-mix",
    "a { color: rgb(from red r g b / 50%) }": "css.types.color.rgb.relative_syntax",
    "div:not(:popover-open) { display: none }": "css.selectors.popover-open",
    "form:has(:user-valid) { color: red }": "css.selectors.user-valid",
    "textarea { field-sizing: content }": "css.properties.field-sizing",
    "p { overflow: clip }": "css.properties.overflow.clip",
    "p { height: calc(2lh + 1px) }": "css.types.length.lh",
    "p { user-select: all }": "css.properties.user-select",
    "p { mask: url(a.svg) }": "css.properties.mask",
    "p { -webkit-backdrop-filter: blur(1px) }": "css.properties.backdrop-filter",
    "ul { margin: 0; li { margin: 0 } }": "css.selectors.nesting",
    "a { &:hover { color: red } }": "css.selectors.nesting",
    "@media (scripting: none) { p { color: red } }": "css.at-rules.media.scripting",
    "@media (width < 40rem) { p { color: red } }": "css.at-rules.media.range_syntax",
    "@container (min-width: 1px) { p { color: red } }": "css.at-rules.container",
    "p { color red }": "syntax.css",
}
NEWER_SCRIPTS = {
    "AbortSignal.timeout(1)": "api.AbortSignal.timeout_static",
    "export const send = (form) => form.requestSubmit()": "api.HTMLFormElement.requestSubmit",
    "export const f = ({ showPopover }) => showPopover": "api.HTMLElement.showPopover",
    "new URLSearchParams().size": "api.URLSearchParams.size",
    "[2, 1].toSorted()": "javascript.builtins.Array.toSorted",
    "Object.groupBy([], String)": "javascript.builtins.Object.groupBy",
    "requestIdleCallback(() => {})": "api.Window.requestIdleCallback",
    "new window.CloseWatcher()": "api.CloseWatcher",
    "addEventListener('scrollend', () => {})": "api.*.scrollend_event",
    "document.body.style.fieldSizing = 'content'": "css.properties.field-sizing",
    "document.querySelector(':popover-open')": "css.selectors.popover-open",
    "matchMedia('(scripting: none)')": "css.at-rules.media.scripting",
    "/(?<!a)@/.test('')": "javascript.regular_expressions.lookbehind_assertion",
    "new RegExp(`${1}(?<=a)`)": "javascript.regular_expressions.lookbehind_assertion",
    "class A { static {} }": "javascript.classes.static.initialization_blocks",
    "/[a--b]/v.test('')": "syntax.javascript",
}
OLD_SOURCES = {
    "prefixed.css": "p { -webkit-user-select: none; user-select: none }",
    "plain.css": "p:has(a) { height: 100dvh; overflow: hidden } /* light-dark() */",
    "plain.js": "new Set([1].at(-1)).size; document.body.dataset.popover; // a.requestSubmit()",
    "own_names.js": "const navigation = { showPopover() {} }; navigation.showPopover();",
}


@pytest.fixture(scope="module", autouse=True)
def parsers() -> None:
    require_program("node")
    require_program("browser-compat")


@pytest.fixture(scope="module")
def served_uses(site: str) -> list[Use]:
    paths = [path for pattern in OWN_FILES for path in ROOT.glob(pattern)]
    sources = {str(path.relative_to(ROOT)): path.read_text() for path in paths}
    for package, pattern in PACKAGE_FILES.items():
        matches = [file for file in files(package) or () if re.fullmatch(pattern, str(file))]
        assert matches, f"{package} has moved its files"
        sources |= {str(file): file.read_text() for file in matches}

    with httpx.Client(base_url=site, trust_env=False) as client:
        sources["/about/site.css"] = client.get("/about/site.css?v=aa3366").raise_for_status().text
        offline_page = client.get("/about/offline").text
    [sources["/about/offline.css"]] = re.findall("<style>(.*)</style>", offline_page, re.DOTALL)
    return find_newer_uses(sources)


@pytest.fixture(scope="module")
def example_uses() -> list[Use]:
    styles = {f"{number}.css": text for number, text in enumerate(NEWER_STYLES)}
    scripts = {f"{number}.js": text for number, text in enumerate(NEWER_SCRIPTS)}
    return find_newer_uses(styles | scripts | OLD_SOURCES)


def test_each_newer_feature_is_listed_with_its_fallback(served_uses: list[Use]) -> None:
    unlisted = "\n".join(map(str, list_unlisted(served_uses, ALLOWANCES)))

    assert not unlisted, f"use an older way, or add polish to newer_features.toml:\n{unlisted}"
    assert all(allowance.fallback.endswith(".") for allowance in ALLOWANCES)


def test_each_listed_feature_is_in_use(served_uses: list[Use]) -> None:
    stale = [f"{entry.feature} in {entry.files}" for entry in list_stale(ALLOWANCES, served_uses)]

    assert not stale, f"remove these from newer_features.toml: {', '.join(stale)}"


@pytest.mark.parametrize(
    ("file", "feature"),
    [
        *((f"{number}.css", feature) for number, feature in enumerate(NEWER_STYLES.values())),
        *((f"{number}.js", feature) for number, feature in enumerate(NEWER_SCRIPTS.values())),
    ],
)
def test_a_newer_feature_is_found(example_uses: list[Use], file: str, feature: str) -> None:
    assert list_stale([Allowance(feature, file, "")], example_uses) == []


def test_older_features_pass(example_uses: list[Use]) -> None:
    assert [use for use in example_uses if use.file in OLD_SOURCES] == []


def test_an_entry_covers_only_its_files() -> None:
    here, there = (Use(file, "api.Navigator.share", 1, "firefox") for file in ("a.js", "b.js"))
    used, stale = (Allowance("api.Navigator.*", file, "") for file in ("a.js", "c.js"))

    assert list_unlisted([here, there], [used, stale]) == [there]
    assert list_stale([used, stale], [here, there]) == [stale]


@pytest.mark.parametrize(
    "document", ["docs/index.md", "docs/tested.md", "web/help/getting-started.md"]
)
def test_the_documents_name_the_same_browsers(document: str) -> None:
    names = "iOS {safari_ios}, Firefox {firefox} and Samsung Internet {samsunginternet_android}"

    assert names.format(**OLDEST_BROWSERS) in (ROOT / document).read_text()
