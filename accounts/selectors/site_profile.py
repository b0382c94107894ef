"""Reads the site's name, logo and colour."""

from accounts.models import Announcement, MemberGroup, SiteImage, SitePage, SiteProfile
from accounts.selectors.site_pages import render_site_page
from common.site import profile
from hydration.shapes import Json


def load_site_profile() -> Json:
    """Returns the stored values, to which `common.site.profile` adds the defaults."""
    fields = SiteProfile.objects.values("name", "headline", "description", "accent").first()
    introductions = SitePage.objects.filter(name__in=(SitePage.Name.FRONT, SitePage.Name.ABOUT))
    return {
        **(fields or {}),
        "image_digests": dict(SiteImage.objects.values_list("kind", "digest")),
        "introductions": {page.name: render_site_page(page) for page in introductions},
        "has_announcements": Announcement.objects.current().exists(),
        "has_groups": MemberGroup.objects.exists(),
    }


def get_cached_site_profile() -> profile.PublicProfile:
    return profile.get_cached(load_site_profile)


def find_site_name() -> str | None:
    """Returns the name that the administrator has set. It does not use the cache."""
    return SiteProfile.objects.values_list("name", flat=True).first() or None


def find_site_image(kind: str) -> SiteImage | None:
    return SiteImage.objects.filter(kind=kind).first()
