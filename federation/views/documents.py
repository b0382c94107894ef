"""Serves actors and tweets."""

from django.http import HttpRequest, HttpResponse

from common.errors import no_such
from common.ids import require_id
from federation import permissions
from federation.errors import Refused
from federation.models import SITE_ID, Key
from federation.protocol import activities, local_actors, notes
from federation.services import keys
from federation.views.collections import serialize_replies
from federation.views.serving import Reader, for_servers, respond
from grpc_services.clients import sharing


@for_servers("GET", "HEAD")
def site_actor(request: HttpRequest) -> HttpResponse:
    """Serves everybody. Otherwise two servers that require signatures could never meet."""
    name, icon_path = sharing.get_site_name_and_icon()
    return respond(
        local_actors.serialize_site(
            name=name, icon_path=icon_path, pem=keys.get_public_pem(SITE_ID)
        )
    )


@for_servers("GET", "HEAD")
def user(request: HttpRequest, user_id: str) -> HttpResponse:
    reader, id = Reader(request), require_id(user_id, "user")
    profile = sharing.find_profile(id)
    is_shared = permissions.share_profile.allows(profile)
    if not is_shared and not Key.objects.filter(user_id=id).exists():
        raise no_such("user")
    if profile is None:
        raise Refused(410, "gone", "this account is deleted")
    pem = keys.get_public_pem(id)  # a new key must exist before a deletion is noticed
    reader.record_profile(profile)
    return respond(local_actors.serialize_user(profile, pem))


@for_servers("GET", "HEAD")
def note(request: HttpRequest, tweet_id: str) -> HttpResponse:
    reader = Reader(request)
    entry = reader.get_entry(tweet_id)
    if entry.tweet.reposted_by_id:
        raise no_such("tweet")
    reader.record([entry])
    # Mastodon completes a thread from the embedded page.
    return respond(notes.serialize_note(entry) | {"replies": serialize_replies(entry.tweet.id)})


@for_servers("GET", "HEAD")
def activity(request: HttpRequest, tweet_id: str) -> HttpResponse:
    reader = Reader(request)
    entry = reader.get_entry(tweet_id)
    reader.record([entry])
    return respond(activities.serialize_entry(entry))
