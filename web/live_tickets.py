"""The tickets with which pages connect to live updates."""

from contextlib import suppress

from django.conf import settings
from rest_framework_simplejwt.exceptions import InvalidToken

from common.errors import OUTAGES, ServiceError
from common.http.streaming import can_stream
from common.live import tickets
from web.visitors import Request


def has_live_updates(request: Request) -> bool:
    """In production they exist in any case, because the proxy may route /live elsewhere."""
    return can_stream(request) or bool(settings.IS_PRODUCTION)


def find(request: Request) -> str:
    """Returns a ticket for a page's first connection. If it is empty, the page asks for one.

    The response to a form has none, because the form may have replaced the request's session.
    """
    with suppress(InvalidToken, ServiceError, *OUTAGES):
        if request.method == "GET" and request.token and has_live_updates(request):
            return tickets.issue(request.token)
    return ""
