"""Pages that the administrator writes."""

from accounts.models import SitePage


def get_site_pages() -> dict[str, str]:
    """The texts by the names of their pages."""
    return dict(SitePage.objects.values_list("name", "text"))
