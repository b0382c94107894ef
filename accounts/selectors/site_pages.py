"""Pages that the administrator writes."""

from accounts.models import SitePage
from common.text import markdown, plain_pages


def get_site_pages() -> dict[str, SitePage]:
    """Returns the pages that are written, by name."""
    return {page.name: page for page in SitePage.objects.all()}


def render_site_page(page: SitePage) -> str:
    return markdown.render(page.text) if page.is_markdown else plain_pages.render(page.text)


def list_rules(page: SitePage) -> list[str]:
    """Splits the rules page into single rules in plain text, which apps show as a list."""
    split = markdown.list_rules if page.is_markdown else plain_pages.list_rules
    return list(split(page.text))
