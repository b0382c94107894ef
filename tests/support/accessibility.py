"""Examines the open page with axe-core."""

from typing import Literal

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

# Both themes have the same markup, so the second is examined for its colours alone.
RULES: dict[Literal["light", "dark"], list[str]] = {
    "light": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"],
    "dark": ["color-contrast", "link-in-text-block"],
}
# Returns the violations alone: to pass the whole result to Python takes longer than to find it.
_VIOLATIONS = """async rules => {
  const result = await axe.run({runOnly: rules, resultTypes: ["violations"]});
  return result.violations.flatMap(rule => rule.nodes.slice(0, 2).map(
    node => `${rule.id}: ${node.target[0]} ${node.failureSummary}`
  ));
}"""


def violations(page: Page, rules: list[str]) -> list[str]:
    if not page.evaluate("'axe' in window"):
        page.evaluate(AXE_SCRIPT)
    return page.evaluate(_VIOLATIONS, rules)
