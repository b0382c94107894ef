"""Changes the site's name, logo and colour."""

import hashlib
from collections.abc import Mapping

from accounts.models import SiteImage, SiteProfile
from common.database.transactions import atomic
from common.site import profile as site_profile
from grpc_services.clients import media


def update_site_profile(
    fields: Mapping[str, str], *, logo: bytes | None = None, removes_logo: bool = False
) -> SiteProfile:
    """Saves the fields and the logo together. Raises `Invalid` for a logo that is unusable."""
    pngs = media.render_logo(logo) if logo else {}
    with atomic("accounts"):
        # This locks the row, so the images of two logos cannot mix.
        profile, _ = SiteProfile.objects.update_or_create(id=SiteProfile.ID, defaults=fields)
        if pngs or removes_logo:
            SiteImage.objects.all().delete()
            SiteImage.objects.bulk_create(
                SiteImage(kind=kind, digest=hashlib.sha256(png).hexdigest()[:16], png=png)
                for kind, png in pngs.items()
            )
    site_profile.invalidate()
    return profile


def dismiss_setup() -> None:
    SiteProfile.objects.update_or_create(id=SiteProfile.ID, defaults={"is_setup_dismissed": True})
