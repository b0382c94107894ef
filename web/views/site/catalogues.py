"""The translations of the scripts' texts, which are the same for every visitor."""

from django.http import Http404, HttpRequest, HttpResponse
from django.utils import translation

from common.languages import is_offered
from web.scripts import render_catalogue


def catalogue(request: HttpRequest, code: str) -> HttpResponse:
    """Serves a language's catalogue, which browsers keep for a year if the URL has its hash."""
    if not is_offered(code):
        raise Http404
    with translation.override(code):
        script, digest = render_catalogue()
    is_current = request.GET.get("v") == digest
    headers = {"Cache-Control": "public, max-age=31536000, immutable" if is_current else "no-cache"}
    return HttpResponse(script, "text/javascript; charset=utf-8", headers=headers)
