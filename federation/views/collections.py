"""Serves collections. They list no restricted tweets, and never people."""

from collections.abc import Collection, Sequence

from django.conf import settings
from django.http import HttpRequest, HttpResponse

from common.errors import no_such
from common.fediverse.ids import tweet_uri
from common.ids import parse_id, require_id
from federation import permissions
from federation.protocol import activities, notes, uris
from federation.protocol.notes import SharedEntry
from federation.selectors import entries
from federation.views.serving import Reader, for_servers, respond
from grpc_services.clients import sharing
from grpc_services.clients.sharing import LocalProfile
from hydration.shapes import Json


@for_servers("GET", "HEAD")
def follows(request: HttpRequest, side: str, user_id: str) -> HttpResponse:
    Reader(request)
    total = getattr(_get_profile(user_id).user, f"num_{side}")
    return _respond_with_collection(request, totalItems=total)


@for_servers("GET", "HEAD")
def featured(request: HttpRequest, user_id: str = "") -> HttpResponse:
    reader = Reader(request)
    ids = sharing.list_collection("pinned", _get_profile(user_id).user.id) if user_id else []
    items = [*map(notes.serialize_note, _read_own(reader, ids))]
    return _respond_with_collection(request, totalItems=len(items), orderedItems=items)


@for_servers("GET", "HEAD")
def outbox(request: HttpRequest, user_id: str = "") -> HttpResponse:
    reader = Reader(request)
    if not user_id:
        return _respond_with_collection(request, totalItems=0, orderedItems=[])
    profile = _get_profile(user_id)
    if "page" not in request.GET:
        return _respond_with_collection(
            request, totalItems=profile.user.num_tweets, first=uris.of_page(_uri_of(request))
        )
    ids = sharing.list_collection("public", profile.user.id, _read_cursor(request))
    ids = [id for id in ids if id > profile.sharing_start_id]
    items = [*map(activities.serialize_entry, _read_own(reader, ids))]
    return respond(_serialize_page(_uri_of(request), _read_cursor(request), ids, items))


@for_servers("GET", "HEAD")
def replies(request: HttpRequest, tweet_id: str) -> HttpResponse:
    tweet = Reader(request).get_entry(tweet_id).tweet
    collection = serialize_replies(tweet.entry_id, _read_cursor(request))
    return respond(collection["first"] if "page" in request.GET else collection)


def serialize_replies(tweet_id: int, cursor: int | None = None) -> Json:
    """Returns the collection with one embedded page."""
    uri = f"{tweet_uri(tweet_id)}/replies"
    ids = sharing.list_collection("replies", tweet_id, cursor)
    page = _serialize_page(uri, cursor, ids, entries.list_reply_uris(ids))
    return {"id": uri, "type": "OrderedCollection", "first": page}


def _get_profile(user_id: str) -> LocalProfile:
    profile = sharing.find_profile(require_id(user_id, "user"))
    if profile is None or not permissions.share_profile.allows(profile):
        raise no_such("user")
    return profile


def _read_own(reader: Reader, ids: Collection[int]) -> list[SharedEntry]:
    """Returns the unrestricted ones among the tweets of one user."""
    own_entries = [entry for entry in entries.get_entries(ids).values() if not entry.is_restricted]
    if not own_entries or not reader.may_read(own_entries[0]):
        return []
    reader.record(own_entries)
    return own_entries


def _respond_with_collection(request: HttpRequest, **properties: object) -> HttpResponse:
    return respond({"id": _uri_of(request), "type": "OrderedCollection", **properties})


def _serialize_page(
    uri: str, cursor: int | None, ids: Sequence[int], items: Sequence[object]
) -> Json:
    page = {
        "id": uris.of_page(uri, cursor),
        "type": "OrderedCollectionPage",
        "partOf": uri,
        "orderedItems": items,
    }
    return page | {"next": uris.of_page(uri, ids[-1])} if len(ids) == sharing.PAGE_SIZE else page


def _read_cursor(request: HttpRequest) -> int | None:
    return parse_id(request.GET.get("page", ""))


def _uri_of(request: HttpRequest) -> str:
    return f"{settings.SITE_URL}{request.path}"
