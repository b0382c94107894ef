"""Reads the activities that other servers send."""

from typing import NamedTuple

from federation.errors import Dropped
from federation.protocol import uris
from federation.protocol.properties import get_object, get_text, get_type, get_uri, list_objects
from hydration.shapes import Json

# The object of these activities is a user. That of the other undoable ones is a tweet.
_RELATION_TYPES = ("Follow", "Block")
_UNDOABLE_TYPES = (*_RELATION_TYPES, "Like", "Announce")
_PUBLIC_NAMES = (uris.EVERYONE, "as:Public", "Public")


class Activity(NamedTuple):
    """The parts of an activity that the site uses. A new field needs a default for stored rows."""

    type: str  # `Update` and `Delete` concern the actor itself
    actor_uri: str
    uri: str = ""
    target_id: int = 0  # a local user or tweet
    # For an `Undo`, the other fields describe the undone activity, as far as they are known.
    is_undone: bool = False


def read_activity(document: Json) -> Activity:
    """Raises `Dropped` for an activity that is invalid, or does not concern this site."""
    actor_uri = get_uri(document, "actor")
    if not uris.is_foreign(uris.host_of(actor_uri)):
        raise Dropped("bad_actor")
    type = get_type(document, (*_UNDOABLE_TYPES, "Undo", "Update", "Delete"))
    uri = _read_id(document, actor_uri)
    if type == "Undo":
        return _read_undo(get_object(document, "object"), actor_uri)
    if type in ("Update", "Delete") and get_uri(document, "object") == actor_uri:
        return Activity(type, actor_uri)
    if type not in _UNDOABLE_TYPES:
        raise Dropped("unsupported")
    if not uri:
        raise Dropped("malformed")
    if type == "Announce" and not _is_public(document):
        raise Dropped("not_public")
    return Activity(type, actor_uri, uri, _read_target(document, type))


def _read_undo(undone: Json, actor_uri: str) -> Activity:
    if get_uri(undone, "actor") not in ("", actor_uri):
        raise Dropped("wrong_origin")
    uri, type = _read_id(undone, actor_uri), get_type(undone, _UNDOABLE_TYPES)
    if type and undone.get("object"):
        return Activity(type, actor_uri, uri, _read_target(undone, type), is_undone=True)
    if not uri or (undone.get("type") and not type):
        raise Dropped("unsupported")
    return Activity("", actor_uri, uri, is_undone=True)


def _read_id(document: Json, actor_uri: str) -> str:
    uri = get_text(document, "id")
    if uri and uris.host_of(uri) != uris.host_of(actor_uri):
        raise Dropped("wrong_origin")
    return uri


def _read_target(document: Json, type: str) -> int:
    find_id = uris.find_user_id if type in _RELATION_TYPES else uris.find_tweet_id
    target_id = find_id(get_uri(document, "object"))
    if target_id is None:
        raise Dropped("unknown_object")
    return target_id


def _is_public(document: Json) -> bool:
    addressees = [*list_objects(document, "to"), *list_objects(document, "cc")]
    return any(addressee.get("id") in _PUBLIC_NAMES for addressee in addressees)
