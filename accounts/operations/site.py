"""Operations that return the site's rules and totals, and the size of the moderation queue."""

from django.conf import settings

from accounts import demo, mails, permissions, selectors, serializers, services
from accounts.selectors import waiting
from hydration.shapes import Json
from operations.declaring import NoToken, OptionalAuth, SignedIn, operation


@operation(
    "GET /site",
    tag="sessions",
    scope="read",
    for_strangers=True,
    query=serializers.SiteQuery,
    response=serializers.SiteAnswer,
    response_example={
        "registration": "open",
        "members_only": False,
        "sends_email": True,
        "pages": {"rules": "Be kind."},
        "is_demo": False,
    },
)
def get_site(caller: OptionalAuth, invitation: str = "") -> Json:
    """Get the site's rules, and how to register."""
    may_offer_demo = settings.EMBEDDED_DATABASE and not settings.MEMBERS_ONLY
    return {
        "registration": settings.REGISTRATION,
        "members_only": settings.MEMBERS_ONLY,
        "sends_email": mails.can_send(),
        "pages": selectors.get_site_pages(),
        "is_demo": may_offer_demo and bool(demo.find_logins(["alice"])),
        **({"is_invited": services.is_valid_invitation(invitation)} if invitation else {}),
    }


@operation(
    "GET /users/me/queue",
    tag="moderation",
    response=serializers.WaitingAnswer,
    errors=[403],
    response_example={"reports": 2, "appeals": 0, "applications": 1},
)
def count_waiting(caller: SignedIn) -> Json:
    """Count the work that waits for me as a moderator.

    Each number is capped at 1,000.
    """
    user = selectors.get_account(caller.viewer_id)
    permissions.count_waiting.check(is_staff=user.is_staff)
    return waiting.count_waiting(user)._asdict()


@operation("GET", internal=True, scope="read", is_counted=False)
def count_totals(caller: NoToken) -> Json:
    """Returns the numbers of accounts and tweets, which are cached for an hour."""
    if settings.MEMBERS_ONLY:
        return {"num_users": 0, "num_tweets": 0}
    return selectors.count_totals()
