from django.conf import settings
from django.http import HttpResponse, JsonResponse
from django.utils.translation import gettext as _
from rest_framework_simplejwt.exceptions import InvalidToken

from common.errors import Unauthenticated
from common.http.streaming import can_stream
from common.live import tickets
from web.pages.decorators import signed_in
from web.visitors import Request


@signed_in
def ticket(request: Request) -> HttpResponse:
    """Issues a ticket for one connection to live updates.

    Responds with 204 if this server cannot stream live updates. That does not apply in production,
    where the proxy routes /live to a dedicated server.
    """
    if not (can_stream(request) or settings.IS_PRODUCTION):
        return HttpResponse(status=204)
    assert request.token
    try:
        return JsonResponse({"ticket": tickets.issue(request.token)})
    except InvalidToken:
        raise Unauthenticated(_("the session has ended")) from None
