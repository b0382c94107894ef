"""Responses that are asynchronous streams."""

from django.http import HttpRequest

# A key in the WSGI environment of a server that can iterate an asynchronous stream.
HAS_EVENT_LOOP = "microblog.has_event_loop"


def can_stream(request: HttpRequest) -> bool:
    """Returns whether the view may respond with an asynchronous stream, which needs no thread."""
    return HAS_EVENT_LOOP in request.META
