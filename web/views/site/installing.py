"""The files that make the site a progressive web app. They contain nothing private."""

import json
from functools import cache
from pathlib import Path

from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.languages import current_language
from common.site.palette import LIGHT, derive_palette
from common.site.profile import DEFAULT_ACCENT

# Each icon's name, size in pixels and purpose. A launcher may crop a "maskable" icon.
_ICONS = (("192", 192, "any"), ("512", 512, "any"), ("maskable", 512, "maskable"))
_SHARE_TARGET = {
    "action": "/share",
    "method": "POST",
    "enctype": "multipart/form-data",
    "params": {
        "title": "title",
        "text": "text",
        "url": "url",
        "files": [{"name": "files", "accept": ["image/*"]}],
    },
}


def manifest(request: HttpRequest) -> HttpResponse:
    profile = accounts.get_cached_site_profile()
    icons = [
        {
            "src": profile.images[name],
            "sizes": f"{size}x{size}",
            "type": "image/png",
            "purpose": purpose,
        }
        for name, size, purpose in _ICONS
    ]
    content = {
        "id": "/home",
        "name": profile.name,
        "short_name": profile.name,
        "start_url": "/home",
        "scope": "/",
        "display": "standalone",
        "background_color": "#ffffff",
        "theme_color": derive_palette(profile.accent or DEFAULT_ACCENT, LIGHT).accent,
        "icons": icons,
        "share_target": _SHARE_TARGET,
    }
    return JsonResponse(
        content,
        content_type="application/manifest+json",
        headers={"Cache-Control": "public, max-age=600"},
    )


def service_worker(request: HttpRequest) -> HttpResponse:
    """Serves the service worker's script from the site's root.

    It cannot be a static file, because a service worker controls only the pages below its own path.
    The script names the page's language, so that a browser installs it anew after a change of the
    language, and then caches the offline page again.
    """
    headers = {
        "Content-Security-Policy": "default-src 'none'; connect-src 'self'; img-src 'self'",
        "Cache-Control": "no-cache",
    }
    title = json.dumps(_("You have a new notification"))
    appendix = f"\n// Language: {current_language()}\nconst FALLBACK_TITLE = {title};\n"
    script = _read_worker() + appendix.encode()
    return HttpResponse(script, "text/javascript; charset=utf-8", headers=headers)


def offline(request: HttpRequest) -> HttpResponse:
    """Renders the offline page. Its CSS is inline, as the service worker caches nothing else."""
    site = accounts.get_cached_site_profile().name
    response = render(
        request, "web/offline.html", {"site": site, "page_language": current_language()}
    )
    response["Content-Security-Policy"] = (
        "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; frame-ancestors 'none'"
    )
    return response


@cache
def _read_worker() -> bytes:
    return (Path(__file__).parents[2] / "service_worker.js").read_bytes()
