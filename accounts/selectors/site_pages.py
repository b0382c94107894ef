"""Pages that the administrator writes."""

from accounts.models import SitePage


def get_site_pages() -> dict[str, str]:
    """Maps the name of each page to its text."""
    return dict(SitePage.objects.values_list("name", "text"))
