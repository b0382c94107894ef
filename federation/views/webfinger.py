"""WebFinger (RFC 7033), which maps a handle to an actor. Servers do not sign these requests."""

from django.conf import settings
from django.http import HttpRequest, HttpResponse, JsonResponse

from common.errors import no_such
from common.text.tweet_urls import parse_profile_url
from federation.errors import Refused
from federation.models import SITE_ID
from federation.protocol import local_actors, uris
from federation.views.serving import for_servers
from grpc_services.clients import enforcement, sharing


@for_servers("GET", "HEAD")
def find(request: HttpRequest) -> HttpResponse:
    resource = request.GET.get("resource")
    if not resource:
        raise Refused(400, "bad_request", "resource: is required, such as acct:name@host")
    return JsonResponse(
        local_actors.serialize_webfinger(*_get_actor(resource)),
        content_type="application/jrd+json",
        headers={"Access-Control-Allow-Origin": "*"},
    )


def _get_actor(resource: str) -> tuple[int, str]:
    """Returns the id and the name for a handle, an actor's id, or the URL of a profile."""
    name, site_uris = _read_name(resource), (uris.of_actor(SITE_ID), settings.SITE_URL)
    if name == uris.SITE_ACTOR_NAME or resource.rstrip("/") in site_uris:
        return SITE_ID, uris.SITE_ACTOR_NAME
    user_id = enforcement.find_user_id(name) if name else uris.find_user_id(resource)
    profile = sharing.find_profile(user_id) if user_id else None
    # A suspended user stays known, because servers confirm the handle when they read the actor.
    if profile is None or not profile.is_sharing:
        raise no_such("user")
    return profile.user.id, profile.user.username


def _read_name(resource: str) -> str:
    if url := parse_profile_url(resource):
        name, host = url.username, url.host
    else:
        name, _, host = (uris.find_handle(resource) or "").partition("@")
    return name if host == uris.own_host() else ""
