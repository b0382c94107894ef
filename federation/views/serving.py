"""The checks that all routes for other servers share: the pause, and the rules for hosts."""

import logging
from collections.abc import Callable, Sequence
from functools import partial, wraps

from django.conf import settings
from django.http import HttpRequest, HttpResponse, JsonResponse

from common.errors import OUTAGES, NotFound, Unavailable, no_such
from common.fediverse.ids import MEDIA_TYPE
from common.http.exceptions import error_body
from common.ids import require_id
from common.site.members_only import require_checked_mark
from federation.errors import Refused
from federation.protocol import activities, signatures, uris
from federation.protocol.notes import SharedEntry
from federation.protocol.signatures import BadSignature, Signature
from federation.selectors import entries
from federation.services import site
from federation.services.delivery import hosts, queueing
from federation.services.inbox import admitting, catching_up
from grpc_services.clients.sharing import LocalProfile
from hydration.shapes import Json

log = logging.getLogger(__name__)

type View = Callable[..., HttpResponse]

_RETRY_AFTER_SECONDS = 60


def for_servers(*methods: str) -> Callable[[View], View]:
    def decorate(view: View) -> View:
        @wraps(view)
        def serve(request: HttpRequest, **arguments: str) -> HttpResponse:
            if request.method in methods:
                response = _call(partial(view, request, **arguments))
            else:
                response = _refuse(405, "method_not_allowed", f"use {methods[0]}")
                response["Allow"] = ", ".join(methods)
            response["Cache-Control"] = "private, no-store"
            return response

        return serve

    return decorate


def _call(view: Callable[[], HttpResponse]) -> HttpResponse:
    try:
        require_checked_mark()
        if not site.is_active():
            return _refuse(503, "paused", "federation is paused")
        return view()
    except admitting.KeyUnavailable as error:
        return _refuse(error.status, error.reason, str(error), retry_after=error.seconds)
    except Refused as error:
        return _refuse(error.status, error.reason, str(error))
    except NotFound as error:
        return _refuse(404, error.code, error.message)
    except (Unavailable, *OUTAGES) as error:
        log.warning("a dependency is down: %s", error)
        return _refuse(503, "unavailable", "a dependency is down: try again later")


def _refuse(
    status: int, code: str, message: str, *, retry_after: int = _RETRY_AFTER_SECONDS
) -> HttpResponse:
    headers = {"Retry-After": str(retry_after)} if status in (429, 503) else {}
    return JsonResponse(error_body(code, message), status=status, headers=headers)


def respond(document: Json) -> HttpResponse:
    return HttpResponse(activities.dump(document), content_type=f"{MEDIA_TYPE}; charset=utf-8")


def read_signature(request: HttpRequest) -> Signature:
    """Raises `BadSignature`, or `Refused` for a host that the site does not talk to."""
    headers = {name.lower(): value for name, value in request.headers.items()}
    signature = signatures.read(
        signatures.Request(request.method or "", request.get_full_path(), headers, request.body)
    )
    admitting.require_hosts(uris.host_of(signature.key_uri))
    return signature


class Reader:
    """The sender of a GET. With `FEDERATION=open`, it may be anonymous."""

    def __init__(self, request: HttpRequest) -> None:
        """Raises `Refused` if the sender may read nothing."""
        self._signature: Signature | None = None
        try:
            self._signature = read_signature(request)
        except BadSignature as error:
            if settings.FEDERATION != "open":
                raise Refused(403, "bad_signature", str(error)) from None
        self._actor = self._signature and admitting.find_signer(self._signature)
        if self._actor:
            admitting.require_hosts(*self._actor.hosts)
            hosts.record_request(self._actor.host)

    def get_entry(self, entry_id: str) -> SharedEntry:
        """Returns a tweet or repost that this reader may see, or raises `NotFound`."""
        entry = entries.find_entry(require_id(entry_id, "tweet"))
        if entry is None or not self.may_read(entry):
            raise no_such("tweet")
        return entries.drop_lost_recipients(entry) if entry.is_restricted else entry

    def may_read(self, entry: SharedEntry) -> bool:
        if self._actor and self._actor.handle:
            return bool(entries.find_readers(entry, [self._actor]))
        return not entry.is_restricted

    def record(self, own_entries: Sequence[SharedEntry]) -> None:
        """Records one user's entries, so that the reader's server learns of their changes."""
        queueing.mark_shared(own_entries)
        self._record(catching_up.describe_entries(own_entries))

    def record_profile(self, profile: LocalProfile) -> None:
        self._record(catching_up.describe_profile(profile))

    def _record(self, fetched: catching_up.Fetched) -> None:
        if self._actor:
            catching_up.add_reader(self._actor, fetched)
        elif self._signature:
            admitting.record_fetch(self._signature, fetched)
