"""The operations that search for a person or a post on another server."""

import time
from collections.abc import Iterable
from contextlib import suppress
from typing import NamedTuple

from django.conf import settings
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from common.errors import Invalid, NotFound, TooMany, Unavailable
from common.fediverse.handles import is_handle
from common.http import waiting
from common.ids import first_id_at, require_id
from federation.models import Actor, Job, Lookup, Refresh
from federation.operations.fills import request_fill
from federation.protocol import uris
from federation.selectors import policies
from federation.serializers import CheckBody, LookupBody, LookupQuery, LookupResponse
from federation.services import lanes, refresh_queue, site
from federation.services.pruning import LOOKUP_LIFETIME
from grpc_services.clients import remote_tweets, tweets
from hydration.shapes import Json
from operations.declaring import SignedIn, operation

MAX_WAIT_SECONDS = 8.0
_POLL_SECONDS = 0.2
_EXAMPLE = {"lookup_id": "905226700000000011", "user_id": None, "tweet_id": None}


class LookupResult(NamedTuple):
    user_id: str | None = None
    tweet_id: str | None = None
    is_pending: bool = False  # the worker is still at it, because no thread could wait for it


@operation(
    "POST /lookups",
    scope="read",
    rate="lookup",
    body=LookupBody,
    response=LookupResponse,
    errors=[404],
    request_example={"query": "@dora@example.org"},
    response_example=_EXAMPLE,
)
def start_lookup(caller: SignedIn, query: str) -> Json:
    """Look up a person or a post on another server.

    A worker fetches it. Ask for the look-up until it has a `user_id`.
    """
    query, host = _parse(query)
    if not host:
        raise Invalid.of_field("query", _("must be a handle or an https URL of another server"))
    if not site.is_active() or not policies.may_talk_to(host):
        raise NotFound(_("this site does not federate with that server"))
    lane = lanes.lane_of(Job.LOOK_UP, host)
    row = _select_recent().filter(lane_id=lane.id, user_id=caller.viewer_id, query=query).first()
    if row is None:
        row = Lookup(user_id=caller.viewer_id, query=query)
        lanes.add(row, lane)
    return _serialize(row)


@operation(
    "GET /lookups/{lookup_id}",
    scope="read",
    response=LookupResponse,
    response_example=_EXAMPLE | {"user_id": "912345678901234567"},
)
def get_lookup(caller: SignedIn, lookup_id: str) -> Json:
    """Read the result of my look-up.

    A look-up that has found nothing, or is older than ten minutes, is a 404.
    """
    return _read(caller, lookup_id)


@operation("GET", internal=True, scope="read", is_counted=False, query=LookupQuery)
def poll_lookup(caller: SignedIn, lookup_id: str) -> Json:
    """Works like `get_lookup` for a gateway that waits, without using up the user's rate limit."""
    return _read(caller, lookup_id)


@operation("POST", internal=True, scope="read", is_counted=False, body=LookupBody)
def find_known(caller: SignedIn, query: str) -> Json:
    """Returns the `user_id` and `tweet_id` that need no request. Both may be null."""
    query, host = _parse(query)
    user_id, tweet_id = None, None
    if host and site.is_active() and policies.may_talk_to(host):
        user_id, tweet_id = _find_stored(query, host)
    if tweet_id and not tweets.get_readable([tweet_id], viewer_id=caller.viewer_id):
        user_id, tweet_id = None, None
    return {"user_id": user_id and str(user_id), "tweet_id": tweet_id and str(tweet_id)}


def _find_stored(query: str, host: str) -> tuple[int | None, int | None]:
    """A page's URL or a redirect is known from the profile, or from a recent look-up."""
    people = Actor.objects.exclude(handle="")
    lookups = _select_recent().filter(query=query, result_id__in=people.values("id"))
    if lookup := lookups.order_by("id").last():
        return lookup.result_id, lookup.tweet_id
    if is_handle(query):
        return None, None
    if post := remote_tweets.find_post(query):
        return post.user_id, post.id
    ids = people.values_list("id", flat=True)
    return ids.filter(uri=query).first() or ids.filter(host=host, profile__url=query).first(), None


@operation("POST", internal=True, scope="read", is_counted=False, body=CheckBody)
def check_person(caller: SignedIn, user_id: str) -> None:
    """Has the worker read a remote person again, once an hour at most."""
    actor = Actor.objects.filter(id=require_id(user_id, "user")).first()
    if actor and site.is_active():
        refresh_queue.queue_check(actor, Refresh.Subject.PROFILE)


def _select_recent() -> QuerySet[Lookup]:
    return Lookup.objects.filter(id__gte=first_id_at(timezone.now() - LOOKUP_LIFETIME))


def _read(caller: SignedIn, lookup_id: str) -> Json:
    id = require_id(lookup_id, "look-up")
    row = _select_recent().filter(id=id, user_id=caller.viewer_id).first()
    if not row or (row.tweet_id and not tweets.get_readable([row.tweet_id], viewer_id=row.user_id)):
        raise NotFound(_("the look-up has found nothing"))
    return _serialize(row)


def _serialize(row: Lookup) -> Json:
    ids = {"lookup_id": row.id, "user_id": row.result_id, "tweet_id": row.tweet_id}
    return {name: id and str(id) for name, id in ids.items()}


def find_remote_query(text: str) -> str | None:
    """Returns the normalized handle or URL if it is on another server, and the site federates."""
    query, host = _parse(text) if settings.FEDERATES else ("", "")
    return query if host else None


def find_remote(query: str) -> LookupResult:
    """Looks a handle or a URL up for a gateway's search, unless the site already knows it."""
    with suppress(Invalid, Unavailable):
        result = LookupResult(**find_known(query=query))
        if result.user_id:
            if not result.tweet_id:
                check_found_person(result.user_id)
            return result
    return fetch_remote(query)


def fetch_remote(query: str) -> LookupResult:
    """Asks the other server in any case. The worker continues after the wait has ended."""
    with suppress(Invalid, NotFound, Unavailable):
        for result in _wait_for([start_lookup(query=query)["lookup_id"]]):
            return result
    return LookupResult()


def check_found_person(user_id: str) -> None:
    """Follows a member's search for a known person, whose handle or profile may have changed."""
    with suppress(Unavailable):
        check_person(user_id=user_id)
    request_fill(user_id, is_post=False)


def look_up_handles(handles: Iterable[str]) -> None:
    """Makes these people known, as far as the user's rate limit and the time allow."""
    lookup_ids = []
    with suppress(TooMany, Unavailable):
        for handle in filter(None, map(find_remote_query, handles)):
            with suppress(NotFound):
                lookup_ids.append(start_lookup(query=handle)["lookup_id"])
    _wait_for(lookup_ids)


def _wait_for(lookup_ids: Iterable[str]) -> list[LookupResult]:
    """Returns the results that come in time. It does not wait unless a thread can be spared."""
    deadline, results = time.monotonic() + MAX_WAIT_SECONDS - _POLL_SECONDS, []
    with waiting.reserve_thread() as may_wait:
        if not may_wait:
            return [LookupResult(is_pending=True) for _ in lookup_ids]
        for lookup_id in lookup_ids:
            with suppress(NotFound, Unavailable):
                while time.monotonic() < deadline:
                    lookup = poll_lookup(lookup_id=lookup_id)
                    if lookup["user_id"]:
                        results.append(LookupResult(lookup["user_id"], lookup["tweet_id"]))
                        break
                    time.sleep(_POLL_SECONDS)
    return results


def _parse(query: str) -> tuple[str, str]:
    """Returns the normalized handle or URL, and its host, which is empty unless it is foreign."""
    handle = uris.find_handle(query)
    host = handle.partition("@")[2] if handle else uris.host_of(query)
    return handle or query, host if uris.is_foreign(host) else ""
