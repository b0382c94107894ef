"""Examines the open page with axe-core."""

from collections.abc import Iterable
from pathlib import Path
from typing import Literal

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

from tests.support.visitors.browsing import Visitor

Theme = Literal["light", "dark"]

# Both themes have the same markup, so the dark theme is checked only for its colours.
RULES: dict[Theme, list[str]] = {
    "light": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "dark": ["color-contrast", "link-in-text-block"],
}
# Returns only the violations, because passing the whole result to Python takes longer than the
# check.
_VIOLATIONS_SCRIPT = """async rules => {
  const result = await axe.run({runOnly: rules, resultTypes: ["violations"]});
  return result.violations.flatMap(rule => rule.nodes.slice(0, 2).map(
    node => `${rule.id}: ${node.target[0]} ${node.failureSummary}`
  ));
}"""


def violations(page: Page, rules: list[str]) -> list[str]:
    if not page.evaluate("'axe' in window"):
        page.evaluate(AXE_SCRIPT)
    return page.evaluate(_VIOLATIONS_SCRIPT, rules)


def examine(visitor: Visitor, shot: Path, themes: Iterable[Theme] = RULES) -> None:
    """Asserts that the page fits a phone and has no violations. Saves screenshots of it."""
    page, errors = visitor.page, list(visitor.problems)
    for theme in themes:
        page.emulate_media(color_scheme=theme)
        for width in (390, 1280):
            page.set_viewport_size({"width": width, "height": 740})
            page.screenshot(path=f"{shot}-{theme}-{width}.png")
            assert page.evaluate("document.documentElement.scrollWidth") <= width
        problems = violations(page, RULES[theme])
        assert not problems, problems
    visitor.problems[:] = errors  # ignore CSP errors from the styles that this check injects
