from django.http import HttpResponse, JsonResponse
from django.utils.translation import gettext as _
from rest_framework_simplejwt.exceptions import InvalidToken

from common.errors import Unauthenticated
from common.live import tickets
from web.live_tickets import has_live_updates
from web.pages.decorators import signed_in
from web.visitors import Request


@signed_in
def ticket(request: Request) -> HttpResponse:
    """Issues a ticket to a page that reconnects, or responds with 204 without live updates."""
    if not has_live_updates(request):
        return HttpResponse(status=204)
    assert request.token
    try:
        return JsonResponse({"ticket": tickets.issue(request.token)})
    except InvalidToken:
        raise Unauthenticated(_("the session has ended")) from None
