"""Reads the activities that other servers send."""

from collections.abc import Sequence
from typing import NamedTuple

from federation.errors import Dropped
from federation.protocol import polls, quotes, texts, uris
from federation.protocol.posts import POST_TYPES, PUBLIC_NAMES, read_post
from federation.protocol.properties import (
    get_object,
    get_prose,
    get_text,
    get_type,
    get_uri,
    list_objects,
)
from federation.protocol.stored import as_json
from grpc_services.domain.constants import MAX_REPORTED_TWEETS
from hydration.shapes import Json

# The object of these activities is a user. That of the other undoable ones is a tweet.
_RELATION_TYPES = ("Follow", "Block")
_UNDOABLE_TYPES = (*_RELATION_TYPES, "Like", "Announce")
_TYPES = (
    *_UNDOABLE_TYPES,
    "Undo",
    "Create",
    "Update",
    "Delete",
    "Accept",
    "Reject",
    "Flag",
    "Move",
    quotes.REQUEST,
)
# The following types are ours. `Update` and `Delete` concern the actor itself.
SAVE_POST, DELETE_POST = "SavePost", "DeletePost"
# A community has wrapped a member's `Create` or `Delete` in an `Announce`.
WRAPPED_CREATE, WRAPPED_DELETE = "WrappedCreate", "WrappedDelete"
RESTRICTED_ANNOUNCE = "RestrictedAnnounce"  # it does not address everyone
VOTE = "Vote"  # a `Create` of one or several choices in a local poll
# These respond to a `QuoteRequest`. `target_id` is the quote, and `post_uri` the stamp.
ACCEPT_QUOTE, REJECT_QUOTE = "AcceptQuote", "RejectQuote"
_MAX_COMMENT_LENGTH = 5000


class Activity(NamedTuple):
    """The parts of an activity that the site uses. A new field needs a default."""

    type: str
    actor_uri: str
    uri: str = ""
    target_id: int = 0  # a local user or tweet
    # For an `Undo`, the other fields describe the undone activity, as far as they are known.
    is_undone: bool = False
    # a post on another server, or a local user's profile, which the worker turns into `target_id`
    post_uri: str = ""
    # the fields of `Post`, if the activity contains it; for a restricted `Announce`, only `to`.
    # It is empty for an `Update` of an unknown type, which matters only if the post is stored.
    post: Json | None = None
    follow_id: int = 0  # the `SentFollow` that an `Accept` or a `Reject` names, if any
    # Only a `Flag` has these.
    tweet_ids: Sequence[int] = ()
    comment: str = ""
    choices: Sequence[str] = ()  # the names of the options in a vote
    new_actor_uri: str = ""  # the target of a `Move`


def read_activity(document: Json) -> Activity:
    """Raises `Dropped` for an activity that is invalid, or does not concern this site."""
    actor_uri = get_uri(document, "actor")
    if not uris.is_foreign(uris.host_of(actor_uri)):
        raise Dropped("bad_actor")
    type = get_type(document, _TYPES)
    # This is how snac withdraws a request to follow. The activity's id is then on our host.
    if type == "Undo" and (user_id := uris.find_user_id(get_uri(document, "object"))):
        return Activity("Follow", actor_uri, target_id=user_id, is_undone=True)
    uri = _read_id(document, actor_uri)
    match type:
        case "":
            raise Dropped("unsupported")
        case "Undo":
            return _read_undo(get_object(document, "object"), actor_uri)
        case "Update" | "Delete" if get_uri(document, "object") == actor_uri:
            return Activity(type, actor_uri)
        case "Create" if polls.is_vote(get_object(document, "object")):
            tweet_id, choices = polls.read_ballot(document)
            return Activity(VOTE, actor_uri, target_id=tweet_id, choices=choices)
        case "Create" | "Update" | "Delete":
            return _read_post_change(document, type, actor_uri)
        case "Accept" if quote_id := quotes.find_requested_id(get_object(document, "object")):
            return _add_stamp(document, Activity(ACCEPT_QUOTE, actor_uri, target_id=quote_id))
        case "Accept" | "Reject":
            return _read_response(get_object(document, "object"), type, actor_uri)
        case "Move":
            return _read_move(document, actor_uri)
        case "Flag":
            return _read_flag(document, Activity(type, actor_uri, uri))
    if not uri:
        raise Dropped("malformed")
    if type == quotes.REQUEST:
        return _read_quote_request(document, Activity(type, actor_uri, uri))
    if type == "Announce":
        return _read_announce(document, Activity(type, actor_uri, uri))
    return _add_target(document, Activity(type, actor_uri, uri))


def _read_announce(document: Json, announce: Activity) -> Activity:
    wrapped, wrapped_type = _unwrap(document)
    if wrapped_type == "Delete":
        return _add_post(wrapped, announce._replace(type=WRAPPED_DELETE))
    if wrapped_type == "Update":  # it becomes a hint, because its actor has not signed it
        if not uris.is_foreign(uris.host_of(author_uri := get_uri(wrapped, "actor"))):
            raise Dropped("unsupported")
        return _read_post_change(wrapped, wrapped_type, author_uri)
    addressees = [
        get_text(to, "id") for name in ("to", "cc") for to in list_objects(document, name)
    ]
    if any(uri in PUBLIC_NAMES for uri in addressees):
        announce = _add_target(document, announce)
        return announce._replace(type=WRAPPED_CREATE) if wrapped_type else announce
    # Only the worker knows which of these ids is the collection of the actor's followers.
    own_uris = [uri for uri in addressees if uris.host_of(uri) == uris.host_of(announce.actor_uri)]
    if wrapped_type or not own_uris:
        raise Dropped("not_public")
    return _add_target(document, announce)._replace(type=RESTRICTED_ANNOUNCE, post={"to": own_uris})


def _unwrap(announce: Json) -> tuple[Json, str]:
    """Returns the announced object, and its type if it is an activity."""
    object = get_object(announce, "object")
    return object, get_type(object, (*_TYPES, "Dislike"))


def _read_undo(undone: Json, actor_uri: str) -> Activity:
    if get_uri(undone, "actor") not in ("", actor_uri):
        raise Dropped("wrong_origin")
    if get_type(undone, ["Accept"]):
        return _read_response(get_object(undone, "object"), "Reject", actor_uri)
    uri, type = _read_id(undone, actor_uri), get_type(undone, _UNDOABLE_TYPES)
    if type and undone.get("object"):
        return _add_target(undone, Activity(type, actor_uri, uri, is_undone=True))
    if not uri or (undone.get("type") and not type):
        raise Dropped("unsupported")
    return Activity("", actor_uri, uri, is_undone=True)


def _read_post_change(document: Json, type: str, actor_uri: str) -> Activity:
    object = get_object(document, "object")
    if not (post_uri := _read_id(object, actor_uri)):
        raise Dropped("malformed")
    if type == "Delete":
        return Activity(DELETE_POST, actor_uri, post_uri=post_uri)
    if type == "Update" and object.get("type") and not get_type(object, POST_TYPES):
        return Activity(SAVE_POST, actor_uri, post_uri=post_uri, post={})
    post = as_json(read_post(object, document)) if object.keys() - {"id", "type"} else None
    return Activity(SAVE_POST, actor_uri, post_uri=post_uri, post=post)


def _read_quote_request(document: Json, request: Activity) -> Activity:
    request = _add_target(document, request)
    change = document | {"object": document.get("instrument")}
    create = _read_post_change(change, "Create", request.actor_uri)
    return request._replace(post_uri=create.post_uri, post=create.post)


def _add_stamp(document: Json, accept: Activity) -> Activity:
    if not (stamp_uri := _read_id(get_object(document, "result"), accept.actor_uri)):
        raise Dropped("malformed")
    return accept._replace(post_uri=stamp_uri)


def _read_response(follow: Json, type: str, actor_uri: str) -> Activity:
    """Finds the `Follow` by its id, or else by its sender, since some servers make up a new id."""
    if quote_id := quotes.find_requested_id(follow):
        return Activity(REJECT_QUOTE, actor_uri, target_id=quote_id)
    user_id, follow_id = uris.find_follow(get_text(follow, "id"))
    if user_id and follow_id:
        return Activity(type, actor_uri, target_id=user_id, follow_id=follow_id)
    if not get_type(follow, ["Follow"]) or get_uri(follow, "object") != actor_uri:
        raise Dropped("unknown_object")
    return _add_user(get_uri(follow, "actor"), Activity(type, actor_uri))


def _read_move(document: Json, actor_uri: str) -> Activity:
    if get_uri(document, "object") != actor_uri:
        raise Dropped("wrong_origin")
    if (target_uri := get_uri(document, "target")) in ("", actor_uri):
        raise Dropped("malformed")
    return Activity("Move", actor_uri, new_actor_uri=target_uri)


def _read_flag(document: Json, flag: Activity) -> Activity:
    object_uris = [get_text(object, "id") for object in list_objects(document, "object")]
    user_uris = (uri for uri in object_uris if uris.find_user_id(uri) or uris.find_username(uri))
    if user_uri := next(filter(uris.find_url, user_uris), None):
        flag = _add_user(user_uri, flag)
    return flag._replace(
        tweet_ids=[*filter(None, map(uris.find_tweet_id, object_uris))][:MAX_REPORTED_TWEETS],
        comment=texts.clean(get_prose(document, "content")[:_MAX_COMMENT_LENGTH]),
    )


def _read_id(document: Json, actor_uri: str) -> str:
    uri = get_text(document, "id")
    if uri and uris.host_of(uri) != uris.host_of(actor_uri):
        raise Dropped("wrong_origin")
    return uri


def _add_target(document: Json, activity: Activity) -> Activity:
    if activity.type == "Announce":
        wrapped, wrapped_type = _unwrap(document)
        if wrapped_type not in ("", "Create"):
            raise Dropped("unsupported")
        return _add_post(wrapped if wrapped_type else document, activity)
    if activity.type in _RELATION_TYPES:
        return _add_user(get_uri(document, "object"), activity)
    if target_id := uris.find_tweet_id(get_uri(document, "object")):
        return activity._replace(target_id=target_id)
    raise Dropped("unknown_object")


def _add_user(uri: str, activity: Activity) -> Activity:
    if target_id := uris.find_user_id(uri):
        return activity._replace(target_id=target_id)
    if uris.find_username(uri):
        return activity._replace(post_uri=uri)
    raise Dropped("unknown_object")


def _add_post(document: Json, activity: Activity) -> Activity:
    """Adds the document's object, which is a local tweet or a remote post."""
    uri = get_uri(document, "object")
    if target_id := uris.find_tweet_id(uri):
        return activity._replace(target_id=target_id)
    if uris.is_foreign(uris.host_of(uri)):
        return activity._replace(post_uri=uri)
    raise Dropped("unknown_object")
