"""Operations that return the site's profile and totals, and the size of the moderation queue."""

from base64 import b64encode

from django.conf import settings

from accounts import demo, permissions, selectors, serializers, services
from accounts.mail import texts
from accounts.selectors import waiting
from common.site import profile as site_profile
from grpc_services.people import acting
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
        "password_login": True,
        "sso_name": None,
        "tweet_length": 280,
        "sends_email": True,
        "name": "Chess club",
        "headline": "Your move.",
        "description": "News and games of the chess club.",
        "accent": "#0b6e66",
        "images": {"icon": "/about/images/icon-5d41402abc4b2a76.png"},
        "pages": {"rules": "Be *kind*."},
        "pages_html": {"rules": '<p dir="auto">Be <em>kind</em>.</p>'},
        "rules": ["Be kind."],
        "is_demo": False,
    },
)
def get_site(caller: OptionalAuth, invitation: str = "") -> Json:
    """Get the site's name and rules, and how to register."""
    may_offer_demo = (
        settings.EMBEDDED_DATABASE and settings.PASSWORD_LOGIN and not settings.MEMBERS_ONLY
    )
    profile, pages = selectors.get_cached_site_profile(), selectors.get_site_pages()
    return {
        "registration": settings.REGISTRATION,
        "members_only": settings.MEMBERS_ONLY,
        "password_login": settings.PASSWORD_LOGIN,
        "sso_name": settings.OIDC_NAME if settings.OIDC_ISSUER else None,
        "tweet_length": settings.TWEET_LENGTH,
        "sends_email": texts.can_send(),
        "name": profile.name,
        "headline": profile.headline or site_profile.DEFAULT_HEADLINE,
        "description": profile.description or site_profile.DEFAULT_DESCRIPTION,
        "accent": profile.accent or site_profile.DEFAULT_ACCENT,
        "images": profile.images,
        "pages": {name: page.text for name, page in pages.items()},
        "pages_html": {name: selectors.render_site_page(page) for name, page in pages.items()},
        "rules": selectors.list_rules(pages["rules"]) if "rules" in pages else [],
        "is_demo": may_offer_demo and bool(demo.find_logins(["alice"])),
        **({"is_invited": services.is_valid_invitation(invitation)} if invitation else {}),
    }


@operation("GET", internal=True, scope="read", is_counted=False)
def get_site_profile(caller: NoToken) -> Json:
    """Returns the stored profile. Gateways call `get_cached_site_profile` instead."""
    return selectors.load_site_profile()


def get_cached_site_profile() -> site_profile.PublicProfile:
    """Returns the site's profile to a gateway. It needs no `acting`, and works during an outage."""
    return site_profile.get_cached(_request_site_profile)


def _request_site_profile() -> Json:
    with acting(token=None, address=""):
        return get_site_profile()


@operation("GET", internal=True, scope="read", query=serializers.SiteImageQuery)
def get_site_image(caller: NoToken, kind: str) -> Json:
    """Returns the logo's PNG in Base64, and its digest. Returns {} if the site has no logo."""
    image = selectors.find_site_image(kind)
    return {"digest": image.digest, "png": b64encode(image.png).decode()} if image else {}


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
