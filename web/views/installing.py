"""The files with which a browser installs the pages as an app. They are the same for everybody."""

from functools import cache
from pathlib import Path

from django.conf import settings
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.templatetags.static import static

# The sizes in pixels, and whether a launcher may crop the icon to its own shape.
_ICONS = (("192", 192, "any"), ("512", 512, "any"), ("maskable", 512, "maskable"))


def manifest(request: HttpRequest) -> HttpResponse:
    icons = [
        {
            "src": static(f"web/icon-{name}.png"),
            "sizes": f"{size}x{size}",
            "type": "image/png",
            "purpose": purpose,
        }
        for name, size, purpose in _ICONS
    ]
    content = {
        "id": "/home",
        "name": settings.SITE_NAME,
        "short_name": settings.SITE_NAME,
        "start_url": "/home",
        "scope": "/",
        "display": "standalone",
        "background_color": "#ffffff",
        "theme_color": "#0b6e66",
        "icons": icons,
    }
    return JsonResponse(
        content,
        content_type="application/manifest+json",
        headers={"Cache-Control": "public, max-age=86400"},
    )


def service_worker(request: HttpRequest) -> HttpResponse:
    """It is not a static file, because a worker controls only the pages below its own path."""
    headers = {
        "Content-Security-Policy": "default-src 'none'; connect-src 'self'; img-src 'self'",
        "Cache-Control": "no-cache",
    }
    return HttpResponse(_read_worker(), "text/javascript; charset=utf-8", headers=headers)


def offline(request: HttpRequest) -> HttpResponse:
    """The worker keeps only this page, so its styles are within it."""
    response = render(request, "web/offline.html", {"site": settings.SITE_NAME})
    response["Content-Security-Policy"] = (
        "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; frame-ancestors 'none'"
    )
    return response


@cache
def _read_worker() -> bytes:
    return (Path(__file__).parent.parent / "service_worker.js").read_bytes()
