"""The first steps of a new site's administrator."""

from django.conf import settings

from accounts.mail import texts
from accounts.models import Invitation, SiteImage, SitePage, SiteProfile, User


def find_setup_steps(user: User) -> dict[str, bool] | None:
    """Returns whether each step is done, or None if all are done or the checklist was dismissed."""
    profile = SiteProfile.objects.first() or SiteProfile()
    if profile.is_setup_dismissed:
        return None
    page_names = set(SitePage.objects.values_list("name", flat=True))
    steps = {
        "profile": bool(profile.name) or SiteImage.objects.exists(),
        "rules": SitePage.Name.RULES in page_names,
        "contact": SitePage.Name.CONTACT in page_names,
        "tweet": user.num_tweets > 0,
        # An invitation may have been deleted after its use.
        "invitation": Invitation.objects.exists()
        or User.objects.local().filter(is_staff=False).exists(),
    }
    if settings.MEMBERS_ONLY and texts.can_send():
        steps["digest"] = profile.digest_since is not None
    return None if all(steps.values()) else steps
