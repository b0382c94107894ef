"""Reads and writes the parts of FEP-044f: who may quote, requests to quote, and stamps.

A stamp is a `QuoteAuthorization`. It proves that an author has agreed to one quote.
"""

from collections.abc import Sequence
from typing import NamedTuple

from common.fediverse.ids import tweet_uri, user_uri
from federation.models import Delivery
from federation.protocol import uris
from federation.protocol.properties import get_object, get_text, get_type, get_uri, list_objects
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.constants import EVERYONE
from hydration.shapes import Json

REQUEST, STAMP = "QuoteRequest", "QuoteAuthorization"
PROPERTIES = ("quote", "quoteUrl", "quoteUri", "_misskey_quote")
_FEP, _GOTOSOCIAL = "https://w3id.org/fep/044f#", "https://gotosocial.org/ns#"
_GOTOSOCIAL_TERMS = (
    *("interactionPolicy", "canQuote", "automaticApproval"),
    *("interactingObject", "interactionTarget"),
)
TERMS = {
    **{name: _FEP + name for name in (REQUEST, STAMP)},
    **{name: {"@id": _FEP + name, "@type": "@id"} for name in ("quote", "quoteAuthorization")},
    **{name: {"@id": _GOTOSOCIAL + name, "@type": "@id"} for name in _GOTOSOCIAL_TERMS},
    "_misskey_quote": "https://misskey-hub.net/ns#_misskey_quote",
}
_REQUEST_SUFFIX = "#quote_request"


class SharedQuote(NamedTuple):
    """The post that a local tweet quotes, if other servers may embed it."""

    uri: str
    stamp_uri: str  # empty while its author has not agreed, and if that is the quoter


def read_quoted_uri(post: Json) -> str:
    return next(filter(None, (get_uri(post, name) for name in PROPERTIES)), "")


def read_quoters(post: Json) -> list[str] | None:
    """Returns the ids of those who may quote without waiting, or None if the post has no policy."""
    policy = get_object(post, "interactionPolicy")
    if policy.get("canQuote") is None:
        return None
    quoters = list_objects(get_object(policy, "canQuote"), "automaticApproval")
    return [get_text(quoter, "id") for quoter in quoters]


def find_policy(quoters: Sequence[str], followers_uri: str) -> str:
    """Turns `Post.quoters` into a tweet's `quote_policy`."""
    if not quoters:
        return EVERYONE
    return "followers" if followers_uri in quoters else "nobody"


def find_requested_id(request: Json) -> int | None:
    """Returns the local quote of a `QuoteRequest`, which may be only an id, or have a new one."""
    uri = get_text(request, "id")
    if uri.endswith(_REQUEST_SUFFIX):
        return uris.find_tweet_id(uri.removesuffix(_REQUEST_SUFFIX))
    is_request = get_type(request, [REQUEST])
    return uris.find_tweet_id(get_uri(request, "instrument")) if is_request else None


def is_stamp(document: Json, *, author_uri: str, quote_uri: str, quoted_uri: str) -> bool:
    names = ("attributedTo", "interactingObject", "interactionTarget")
    ids = [get_uri(document, name) for name in names]
    return bool(get_type(document, [STAMP])) and ids == [author_uri, quote_uri, quoted_uri]


def stamp_uri(quoted_id: int, quote_id: int) -> str:
    return f"{tweet_uri(quoted_id)}/quotes/{quote_id}"


def serialize_properties(tweet: Tweet, quote: SharedQuote | None) -> Json:
    """Returns the policy and the quote of a public or unlisted note."""
    groups = {EVERYONE: uris.EVERYONE, "followers": uris.of_followers(tweet.user_id)}
    # An empty list would read as no policy, so the author stands for nobody.
    quoter = groups.get(tweet.quote_policy, user_uri(tweet.user_id))
    properties: Json = {"interactionPolicy": {"canQuote": {"automaticApproval": [quoter]}}}
    if quote:
        properties |= {"quote": quote.uri, "_misskey_quote": quote.uri}
    if quote and quote.stamp_uri:
        properties["quoteAuthorization"] = quote.stamp_uri
    return properties


def serialize_stamp(quoted: Tweet, quote: Tweet) -> Json:
    """Embeds nothing, because the reader may not be allowed to see the quote."""
    return {
        "id": stamp_uri(quoted.id, quote.id),
        "type": STAMP,
        "attributedTo": user_uri(quoted.user_id),
        "interactingObject": quote.uri or tweet_uri(quote.id),
        "interactionTarget": tweet_uri(quoted.id),
    }


def serialize_request(delivery: Delivery, note: Json) -> Json:
    request = _activity(delivery, REQUEST, note["id"] + _REQUEST_SUFFIX, note["quote"])
    return request | {"instrument": note}


def serialize_response(delivery: Delivery, quote: Tweet | None) -> Json:
    """Returns the `Accept` or the `Reject` of a request. `quote` is its post, if that is stored."""
    request = {"id": delivery.follow_uri, "type": REQUEST, "actor": delivery.actor_uri}
    request["object"] = tweet_uri(delivery.object_id)
    if quote:
        request["instrument"] = quote.uri
    uri = f"{user_uri(delivery.sender_id)}#quote_responses/{delivery.version}"
    if quote is None or quote.quote_of != delivery.object_id:
        return _activity(delivery, "Reject", uri, request)
    stamp = stamp_uri(delivery.object_id, quote.id)
    return _activity(delivery, "Accept", uri, request) | {"result": stamp}


def serialize_revocation(delivery: Delivery) -> Json:
    uri = stamp_uri(delivery.object_id, delivery.subject_id)
    return _activity(delivery, "Delete", f"{uri}#delete", {"id": uri, "type": STAMP})


def _activity(delivery: Delivery, type: str, uri: str, object: Json | str) -> Json:
    actor, to = user_uri(delivery.sender_id), [delivery.actor_uri or uris.EVERYONE]
    return {"id": uri, "type": type, "actor": actor, "to": to, "object": object}
