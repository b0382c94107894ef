"""The members' help. Strangers can read it, because people who cannot log in need it."""

from urllib.parse import urlsplit

from django.conf import settings
from django.http import HttpResponse
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.errors import OUTAGES, NotFound, ServiceError
from web import help_pages
from web.pages.decorators import page
from web.pages.rendering import render_page
from web.visitors import Request


@page
def index(request: Request) -> HttpResponse:
    topics = help_pages.list_topics(federates=settings.FEDERATES)
    return render_page(request, "help.html", topics=topics)


@page
def topic(request: Request, topic: str) -> HttpResponse:
    topics = help_pages.list_topics(federates=settings.FEDERATES)
    if topic not in topics:
        raise NotFound(_("there is no such help page"))
    content = help_pages.render(topic, _describe_site(request))
    return render_page(request, "help_topic.html", title=topics[topic].title, content=content)


def _describe_site(request: Request) -> help_pages.Site:
    has_sso = bool(settings.OIDC_ISSUER)
    return help_pages.Site(
        name=accounts.get_cached_site_profile().name,
        host=urlsplit(settings.SITE_URL).netloc or request.get_host(),
        registration=settings.REGISTRATION,
        members_only=settings.MEMBERS_ONLY,
        federates=settings.FEDERATES,
        post_length=settings.TWEET_LENGTH,
        link_previews=settings.LINK_PREVIEWS,
        push=settings.PUSH,
        sends_email=_sends_email(),
        session_days=settings.SESSION_DAYS,
        password_login=settings.PASSWORD_LOGIN,
        sso_name=settings.OIDC_NAME if has_sso else "",
        sso_admits_members=has_sso and bool(settings.OIDC_MEMBERS),
        sso_days=settings.OIDC_SESSION_DAYS,
    )


def _sends_email() -> bool:
    """Asks the service that sends the mail. During an outage, this process's setting decides."""
    try:
        return bool(accounts.get_site()["sends_email"])
    except (ServiceError, *OUTAGES):
        return bool(settings.DEFAULT_FROM_EMAIL)
