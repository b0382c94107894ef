"""Reads the documents of remote actors. Their HTML becomes plain text here."""

from collections.abc import Iterator
from itertools import chain, islice
from typing import NamedTuple

from common.fediverse.ids import MEDIA_TYPES
from common.text.cutting import cut
from common.text.invisible import to_line
from common.text.storable import storable
from federation.errors import Dropped
from federation.protocol import emojis, signatures, uris
from federation.protocol.properties import (
    get_flag,
    get_object,
    get_prose,
    get_text,
    get_type,
    get_uri,
    list_objects,
)
from federation.protocol.texts import as_line, from_name, from_short_html
from grpc_services.clients.accounts import ProfileField
from grpc_services.clients.remote_people import RemoteProfile
from grpc_services.domain import constants
from hydration.shapes import Json

ACTOR_TYPES = ("Person", "Service", "Application", "Group", "Organization")
_MAX_PEM_LENGTH = 2000
_MAX_KEYS = 10
_MAX_NAME_LENGTH = 255  # a server's own actor is often named after its host
_MAX_NAME_WITH_CODES_LENGTH = 4000


class ActorDocument(NamedTuple):
    uri: str
    inbox: str  # the shared one if it has one
    own_inbox: str
    is_group: bool
    followers_uri: str
    name: str
    profile: RemoteProfile
    emoji_urls: dict[str, str]  # by short code
    avatar_url: str
    is_suspended: bool
    alias_uris: list[str]  # the actors that may move their followers to it
    moved_to_uri: str
    pems: dict[str, str]  # by the key's id; empty for a key that the document only links to


def read_actor(document: Json) -> ActorDocument:
    """Raises `Dropped` unless the document is an actor with an inbox."""
    uri, type = get_text(document, "id"), get_type(document, ACTOR_TYPES)
    host = uris.host_of(uri)
    inbox, own_inbox = _read_inboxes(document, host)
    if not type or not host or not inbox:
        raise Dropped("bad_actor")
    profile = _read_profile(document, uri, is_bot=type in ("Service", "Application"))
    texts = (profile.display_name, profile.bio, *chain.from_iterable(profile.fields))
    return ActorDocument(
        uri=uri,
        inbox=inbox,
        own_inbox=own_inbox,
        is_group=type == "Group",
        followers_uri=get_uri(document, "followers"),
        name=as_line(get_text(document, "preferredUsername"), _MAX_NAME_LENGTH),
        profile=profile,
        emoji_urls=emojis.read_used(document, *texts),
        avatar_url=get_uri(get_object(document, "icon"), "url") or get_uri(document, "icon"),
        is_suspended=get_flag(document, "suspended"),
        alias_uris=[get_text(alias, "id") for alias in list_objects(document, "alsoKnownAs")],
        moved_to_uri=get_uri(document, "movedTo"),
        pems={
            key_uri: read_pem(key)
            for key in list_objects(document, "publicKey")[:_MAX_KEYS]
            if uris.host_of(key_uri := get_uri(key, "id")) == host
            if get_uri(key, "owner") in ("", uri)
        },
    )


def _read_inboxes(document: Json, host: str) -> tuple[str, str]:
    """Returns the preferred inbox and the actor's own, which may be the same.

    Both are on one host, so that the activities for one person share a lane and keep their order.
    """
    urls = (get_uri(get_object(document, "endpoints"), "sharedInbox"), get_uri(document, "inbox"))
    inboxes = [
        url for url in map(uris.find_url, urls) if url and uris.is_foreign(uris.host_of(url))
    ]
    inboxes = [url for url in inboxes if uris.host_of(url) == host] or inboxes
    if not inboxes:
        return "", ""
    is_one_host = uris.host_of(inboxes[0]) == uris.host_of(inboxes[-1])
    return inboxes[0 if is_one_host else -1], inboxes[-1]


def read_pem(key: Json) -> str:
    pem = storable(get_text(key, "publicKeyPem"))
    return pem if len(pem) <= _MAX_PEM_LENGTH and signatures.find_public_key(pem) else ""


def _read_profile(document: Json, uri: str, *, is_bot: bool) -> RemoteProfile:
    url = get_uri(document, "url")
    lines = map(to_line, from_short_html(get_prose(document, "summary")).splitlines())
    return RemoteProfile(
        url=uris.find_url(url if uris.host_of(url) == uris.host_of(uri) else uri) or uri,
        display_name=_read_display_name(document),
        bio=cut("\n".join(lines).strip(), constants.MAX_REMOTE_BIO_LENGTH),
        fields=tuple(islice(_read_fields(document), constants.MAX_PROFILE_FIELDS)),
        locked=get_flag(document, "manuallyApprovesFollowers"),
        bot=is_bot,
        hides_from_search=not get_flag(document, "indexable"),
    )


def _read_display_name(document: Json) -> str:
    """Leaves out the codes of unusable emoji, and the last ones of a name that is too long."""
    name = from_name(get_prose(document, "name"), _MAX_NAME_WITH_CODES_LENGTH)
    urls = emojis.read_tags(document)
    for code in sorted(urls, key=lambda code: (bool(urls[code]), -name.rfind(f":{code}:"))):
        if not urls[code] or len(name) > constants.MAX_DISPLAY_NAME_LENGTH:
            name = emojis.remove_codes(name, [code])
    return as_line(name, constants.MAX_DISPLAY_NAME_LENGTH)


def _read_fields(document: Json) -> Iterator[ProfileField]:
    for field in list_objects(document, "attachment"):
        name = from_name(get_prose(field, "name"), constants.MAX_FIELD_NAME_LENGTH)
        if name and get_type(field, ["PropertyValue"]):
            value = from_short_html(get_text(field, "value"))
            yield ProfileField(name, as_line(value, constants.MAX_FIELD_VALUE_LENGTH))


def read_webfinger(document: Json) -> tuple[str | None, list[str]]:
    """Returns the handle that a WebFinger response is about, and the ids of its actors.

    The last actor has the handle. Lemmy lists a person, and then the community of the same name.
    """
    actor_uris = [
        get_uri(link, "href")
        for link in list_objects(document, "links")
        if link.get("rel") == "self" and get_text(link, "type").startswith(MEDIA_TYPES)
    ]
    return uris.find_handle(get_text(document, "subject")), [*filter(None, actor_uris)]
