"""The inbox. The actors' own inboxes are the same as the shared one."""

from django.http import HttpRequest, HttpResponse

from common.observability.metrics import FEDERATION_REFUSALS
from federation.errors import Dropped, Refused
from federation.protocol import properties
from federation.protocol.signatures import BadSignature, Signature
from federation.services.inbox import admitting, pool
from federation.views.serving import for_servers, read_signature
from hydration.shapes import Json


@for_servers("POST")
def receive(request: HttpRequest, user_id: str = "") -> HttpResponse:
    try:
        admitting.admit_activity(*_read(request))
    except Refused as error:
        FEDERATION_REFUSALS.labels(error.reason).inc()
        raise
    return HttpResponse(status=202)


def _read(request: HttpRequest) -> tuple[Signature, Json]:
    try:
        signature = read_signature(request)
        if len(request.body) > pool.PLACE_BYTES:
            admitting.require_room(signature)
        return signature, properties.parse(request.body)
    except BadSignature as error:
        raise Refused(401, "bad_signature", str(error)) from None
    except Dropped:
        raise Refused(400, "malformed", "the body must be a JSON object") from None
