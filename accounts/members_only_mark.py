"""The stored mark of a site that has been for members only. See `common.site.members_only`."""

from django.conf import settings
from django.core.management.base import CommandError

from accounts.models import SiteProfile
from hydration.audit import drop_all


def store_or_check() -> None:
    """Stores the mark if `MEMBERS_ONLY` is on. Otherwise raises `CommandError` if it is stored."""
    if is_stored() == settings.MEMBERS_ONLY:
        return
    if not settings.MEMBERS_ONLY:
        raise CommandError(
            "this site is for members only, but MEMBERS_ONLY is not on: set MEMBERS_ONLY=on, or "
            f"run {settings.PROGRAM} open_site to publish what the members have written"
        )
    drop_all()  # cached tweets and users have the permanent URLs of files, which end now
    SiteProfile.objects.update_or_create(id=SiteProfile.ID, defaults={"was_members_only": True})


def is_stored() -> bool:
    return SiteProfile.objects.filter(was_members_only=True).exists()


def clear() -> None:
    SiteProfile.objects.update(was_members_only=False)
