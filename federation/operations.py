"""The operations by which the gateways search for a person on another server."""

import time
from contextlib import suppress

from django.conf import settings

from common.errors import NotFound, Unavailable, no_such
from common.http import waiting
from federation.models import Job, Lookup
from federation.protocol import uris
from federation.selectors import policies
from federation.serializers import LookupBody, LookupQuery
from federation.services import lanes, site
from hydration.shapes import Json
from operations.declaring import SignedIn, operation

MAX_WAIT_SECONDS = 8.0
_POLL_SECONDS = 0.2


@operation("POST", internal=True, scope="read", rate="lookup", body=LookupBody)
def start_lookup(caller: SignedIn, query: str) -> Json:
    """Asks the worker to fetch the person with this handle or URL."""
    query, host = _parse(query)
    if not host or not site.is_active() or not policies.may_talk_to(host):
        raise no_such("user")
    row = Lookup(user_id=caller.viewer_id, query=query)
    lanes.add(row, lanes.lane_of(Job.LOOK_UP, host))
    return {"lookup_id": str(row.id)}


@operation("GET", internal=True, scope="read", is_counted=False, query=LookupQuery)
def get_lookup(caller: SignedIn, lookup_id: str) -> Json:
    """Returns the person's id, which is None while the worker is busy. A failure is a 404."""
    row = Lookup.objects.filter(id=int(lookup_id), user_id=caller.viewer_id).first()
    if row is None:
        raise no_such("user")
    return {"user_id": row.result_id and str(row.result_id)}


def find_remote_query(text: str) -> str | None:
    """Returns the normalized handle or URL if it is on another server, and the site federates."""
    query, host = _parse(text) if settings.FEDERATES else ("", "")
    return query if host else None


def find_remote_user_id(query: str) -> str | None:
    """Looks a person up for a gateway, and waits for the worker if a thread can be spared.

    The worker continues after the wait has ended, so a later search finds the handle at once.
    """
    deadline = time.monotonic() + MAX_WAIT_SECONDS - _POLL_SECONDS
    with suppress(NotFound, Unavailable), waiting.reserve_thread() as may_wait:
        lookup_id = start_lookup(query=query)["lookup_id"]
        while may_wait and time.monotonic() < deadline:
            time.sleep(_POLL_SECONDS)
            if user_id := get_lookup(lookup_id=lookup_id)["user_id"]:
                return str(user_id)
    return None


def _parse(query: str) -> tuple[str, str]:
    """Returns the normalized handle or URL, and its host, which is empty unless it is foreign."""
    handle = uris.find_handle(query)
    host = handle.partition("@")[2] if handle else uris.host_of(query)
    return handle or query, host if uris.is_foreign(host) else ""
