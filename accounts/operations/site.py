"""Facts about the site that a newcomer needs."""

from django.conf import settings

from accounts import demo, mails, selectors
from accounts import serializers as shapes
from hydration.shapes import Json
from operations.declaring import OptionalAuth, operation


@operation(
    "GET /site",
    tag="sessions",
    scope="read",
    response=shapes.SiteAnswer,
    response_example={
        "registration": "open",
        "sends_email": True,
        "pages": {"rules": "Be kind."},
        "is_demo": False,
    },
)
def get_site(caller: OptionalAuth) -> Json:
    """Get the site's rules, and how to register."""
    return {
        "registration": settings.REGISTRATION,
        "sends_email": mails.can_send(),
        "pages": selectors.get_site_pages(),
        "is_demo": settings.EMBEDDED_DATABASE and bool(demo.find_logins(["alice"])),
    }
