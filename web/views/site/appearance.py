"""The site's own logo and colour. They are the same for all visitors."""

import re
from base64 import b64decode

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect

from accounts import operations as accounts
from common.errors import ServiceError
from common.http.exceptions import STATUS
from common.site.palette import COLOUR_PATTERN, DARK, LIGHT, Palette, derive_palette
from common.site.profile import DEFAULT_IMAGES, image_url

_CROSS_ORIGIN = {"Cross-Origin-Resource-Policy": "cross-origin", "Access-Control-Allow-Origin": "*"}
_IMMUTABLE = {"Cache-Control": "public, max-age=31536000, immutable"}


def stylesheet(request: HttpRequest) -> HttpResponse:
    """Serves the colours, because the Content-Security-Policy forbids inline styles.

    The version `v` is the accent itself. A process whose cached profile is out of date therefore
    cannot serve the old colour under the new URL.
    """
    accent, headers = f"#{request.GET.get('v')}", _IMMUTABLE
    if not re.fullmatch(COLOUR_PATTERN, accent):
        accent, headers = accounts.get_cached_site_profile().accent, {}
    return HttpResponse(_format_tokens(accent) if accent else "", "text/css", headers=headers)


def image(request: HttpRequest, kind: str, digest: str) -> HttpResponse:
    """Serves the logo in one size. An outdated URL redirects to the current one."""
    if kind not in DEFAULT_IMAGES:
        raise Http404
    try:
        stored = accounts.get_site_image(kind)
    except ServiceError as error:
        return HttpResponse(status=STATUS[type(error)])
    if stored.get("digest") != digest:
        return HttpResponseRedirect(image_url(kind, stored.get("digest")), headers=_CROSS_ORIGIN)
    return HttpResponse(b64decode(stored["png"]), "image/png", headers=_CROSS_ORIGIN | _IMMUTABLE)


def favicon(request: HttpRequest) -> HttpResponse:
    url = accounts.get_cached_site_profile().images["icon"]
    return HttpResponseRedirect(url, headers=_CROSS_ORIGIN)


def _format_tokens(accent: str) -> str:
    """Overrides tokens of `base.css`. The selector is more specific, so the order is irrelevant."""
    tokens = zip(
        Palette._fields, derive_palette(accent, LIGHT), derive_palette(accent, DARK), strict=True
    )
    lines = (
        f"  --{name.replace('_', '-')}: light-dark({light}, {dark});\n"
        for name, light, dark in tokens
    )
    return "html:root {\n" + "".join(lines) + "}\n"
