"""The site's own logo and colour. They are the same for all visitors."""

import re
from base64 import b64decode

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect

from accounts import operations as accounts
from common.errors import ServiceError
from common.http.exceptions import STATUS
from common.site.palette import COLOUR_PATTERN, DARK, LIGHT, derive_palette
from common.site.profile import DEFAULT_IMAGES, image_url

_CROSS_ORIGIN = {"Cross-Origin-Resource-Policy": "cross-origin", "Access-Control-Allow-Origin": "*"}
_IMMUTABLE = {"Cache-Control": "public, max-age=31536000, immutable"}


def stylesheet(request: HttpRequest) -> HttpResponse:
    """Serves the colours, because the Content-Security-Policy forbids inline styles.

    The URL names the accent. A process whose cached profile is out of date therefore cannot
    serve the old colour under the new URL. Browsers keep the response for a year, so a change of
    its format needs another name for the parameter.
    """
    accent, headers = f"#{request.GET.get('accent')}", _IMMUTABLE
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
    """Sets the colours that the themes of `base.css` and `admin.css` prefer to their own."""
    lines = (
        f"  --{theme_name}-{name.replace('_', '-')}: {colour};\n"
        for theme_name, theme in (("light", LIGHT), ("dark", DARK))
        for name, colour in derive_palette(accent, theme)._asdict().items()
    )
    return ":root {\n" + "".join(lines) + "}\n"
