"""The facts about single sign-on that pages need. A site without a provider makes no call."""

from contextlib import suppress

from django.conf import settings

from accounts import operations as accounts
from common.errors import OUTAGES, ServiceError
from hydration.shapes import Json


def describe_provider() -> Json | None:
    if not settings.OIDC_ISSUER:
        return None
    return {
        "name": settings.OIDC_NAME,
        # The provider returns to SITE_URL, so the log-in's cookie must be set for that host.
        "url": f"{settings.SITE_URL}/login/sso",
        "admits_members": bool(settings.OIDC_MEMBERS),
    }


def get_identity() -> Json:
    """Returns how the visitor logs in. It is empty on a site without a provider."""
    return accounts.get_identity() if settings.OIDC_ISSUER else {}


def find_identity() -> Json:
    """Works like `get_identity`, but is also empty without a session, and during an outage."""
    with suppress(ServiceError, *OUTAGES):
        return get_identity()
    return {}


def may_be_linked() -> bool:
    """Returns whether the visitor's account is linked, and True if that cannot be found out."""
    return bool(find_identity().get("is_linked", settings.OIDC_ISSUER))


def find_sso_expiry() -> str | None:
    """Returns when the visitor's sessions end, if it is time to renew the provider's log-in."""
    with suppress(ServiceError, *OUTAGES):
        return accounts.get_sso_expiry()["expires_at"] if settings.OIDC_ISSUER else None
    return None
