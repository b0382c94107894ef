"""Writes the documents of our users, and of the site's own actor."""

from django.conf import settings

from common.default_avatars import default_avatar_path
from common.fediverse.ids import MEDIA_TYPE
from common.text import html
from federation import permissions
from federation.models import SITE_ID
from federation.protocol import notes, uris
from grpc_services.clients.sharing import LocalProfile
from hydration.shapes import Json

# The follow buttons of other servers send our members to this link's template.
_SUBSCRIBE_RELATION = "http://ostatus.org/schema/1.0/subscribe"


def serialize_site(*, name: str, icon_path: str, pem: str) -> Json:
    return _serialize_actor(SITE_ID, uris.SITE_ACTOR_NAME, pem) | {
        "type": "Application",
        "name": name,
        "url": f"{settings.SITE_URL}/about",
        "icon": notes.serialize_image(icon_path),
    }


def serialize_user(profile: LocalProfile, pem: str) -> Json:
    """Leaves out the profile of a user who is suspended or has stopped sharing.

    Other servers still need the key, to verify the user's deletions.
    """
    user, site = profile.user, settings.SITE_URL
    actor = _serialize_actor(user.id, user.username, pem)
    actor["url"] = html.profile_url(user.username, site)
    if not permissions.share_profile.allows(profile):
        return actor | {"suspended": profile.is_suspended and profile.is_sharing}
    extras = (("Website", user.website), ("Location", user.location))
    moving = {"alsoKnownAs": [*profile.alias_uris], "movedTo": profile.moved_to_uri}
    avatar_path = user.avatar_url or default_avatar_path(user.id, user.display_name)
    images = {"icon": avatar_path, "image": user.header_url}
    return actor | {
        "type": "Service" if user.bot else "Person",
        "name": user.display_name,
        "summary": html.render_paragraphs(user.bio, site),
        "published": f"{user.created_at.date()}T00:00:00Z",
        "manuallyApprovesFollowers": user.locked,
        "discoverable": profile.is_discoverable,
        "indexable": profile.is_discoverable and not profile.user.hides_from_search,
        "attachment": [
            {"type": "PropertyValue", "name": name, "value": html.render_line(value, site)}
            for name, value in (*user.fields, *extras)
            if value
        ],
        **{name: notes.serialize_image(path) for name, path in images.items() if path},
        **{name: value for name, value in moving.items() if value},
    }


def _serialize_actor(user_id: int, username: str, pem: str) -> Json:
    uri = uris.of_actor(user_id)
    collections = ["inbox", "outbox", "featured"]
    if user_id != SITE_ID:  # GoToSocial recognizes a server's own actor by the lack of these
        collections += ["followers", "following"]
    return {
        "id": uri,
        "type": "Person",
        "preferredUsername": username,
        "name": username,
        "summary": "",
        **{name: f"{uri}/{name}" for name in collections},
        "endpoints": {"sharedInbox": f"{settings.SITE_URL}/ap/inbox"},
        "publicKey": {"id": uris.of_key(user_id), "owner": uri, "publicKeyPem": pem},
        "manuallyApprovesFollowers": True,
        "discoverable": False,
        "indexable": False,
        "attachment": [],
        "tag": [],
    }


def serialize_webfinger(user_id: int, username: str) -> Json:
    uri, site = uris.of_actor(user_id), settings.SITE_URL
    page = f"{site}/about" if user_id == SITE_ID else html.profile_url(username, site)
    return {
        "subject": f"acct:{username}@{uris.own_host()}",
        "aliases": [page, uri],
        "links": [
            {"rel": "http://webfinger.net/rel/profile-page", "type": "text/html", "href": page},
            {"rel": "self", "type": MEDIA_TYPE, "href": uri},
            {"rel": _SUBSCRIBE_RELATION, "template": f"{site}/authorize_interaction?uri={{uri}}"},
        ],
    }
