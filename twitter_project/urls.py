"""Joins the routes of the services that this process runs.

A route of the API is declared on its function in `<app>/operations`. To find it, search for its
method and path, such as "POST /tweet". docs/architecture.md lists the main ones.
"""

from importlib import import_module
from typing import Any

from django.conf import settings
from django.contrib import admin
from django.contrib.auth.middleware import AuthenticationMiddleware
from django.contrib.messages.middleware import MessageMiddleware
from django.contrib.sessions.middleware import SessionMiddleware
from django.urls import include, path
from django.utils.module_loading import import_string
from django_otp.middleware import OTPMiddleware
from django_otp.plugins.otp_totp.models import TOTPDevice
from modern_csrf.middleware import ModernCsrfViewMiddleware

from twitter_project import views
from twitter_project.server.headers import ADMIN_HEADERS, WEB_HEADERS, route_headers
from twitter_project.server.page_language import PageLanguage
from twitter_project.server.routes import decorate_routes, route_middleware
from web.middleware import Sessions
from web.outdated_pages import OutdatedPages

admin.autodiscover()
if admin.site.is_registered(TOTPDevice):
    admin.site.unregister(TOTPDevice)  # its page shows secret keys; use `manage.py enrol_staff`
if settings.FEDERATION != "off":
    import_string("federation.admin.pages.register")(admin.site)
admin_urls = decorate_routes(
    admin.site.urls,
    route_headers(ADMIN_HEADERS),
    route_middleware(
        PageLanguage, SessionMiddleware, AuthenticationMiddleware, OTPMiddleware, MessageMiddleware
    ),
)


def _list_routes(service: str) -> list[Any]:
    module = import_module(f"{service}.urls")
    federating_patterns = getattr(module, "federating_patterns", []) if settings.FEDERATES else []
    return [*module.urlpatterns, *federating_patterns]


web_urls, _, _ = decorate_routes(
    include(_list_routes("web") if "web" in settings.SERVICES else []),
    route_headers(WEB_HEADERS),
    route_middleware(
        PageLanguage, Sessions, ModernCsrfViewMiddleware, MessageMiddleware, OutdatedPages
    ),
)

# The resolver tries patterns in order: the routes with the most traffic come first.
_SERVICES_BY_TRAFFIC = (
    *("feed", "tweets", "media", "search", "notifications", "web", "accounts", "live"),
    *("moderation", "archives"),
    *(["federation"] if settings.FEDERATES else []),
)


def _list_mastodon_routes() -> list[Any]:
    """Returns the routes of Mastodon's API.

    They are included under one prefix, so the resolver skips them all with a single comparison.
    """
    patterns = []
    if "live" in settings.SERVICES:
        connect = import_string("live.gateway_protocols.connect")
        patterns += import_string("mastodon_api.streaming.routes")(connect)
    if "web" in settings.SERVICES:
        patterns += import_string("mastodon_api.urls.api_patterns")
    return patterns


urlpatterns = [
    path("api/", include(_list_mastodon_routes())),
    *(
        pattern
        for service in _SERVICES_BY_TRAFFIC
        if service in settings.SERVICES
        for pattern in (web_urls if service == "web" else _list_routes(service))
    ),
    *(import_string("mastodon_api.urls.other_patterns") if "web" in settings.SERVICES else ()),
    path("docs", views.docs, name="docs"),
    path("schema", views.schema, name="schema"),
    path("health", views.HealthView.as_view()),
    path("ready", views.ReadyView.as_view()),
    path(f"{settings.STATIC_URL.lstrip('/')}<path:path>", views.static_file),
    path(settings.ADMIN_PATH, admin_urls),
]

handler400 = "common.http.exceptions.bad_request"
handler403 = "twitter_project.server.errors.forbidden"
handler404 = "twitter_project.server.errors.not_found"
handler500 = "common.http.exceptions.server_error"
