"""The default avatars and banners, and the visitor's own avatar."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect

from common.default_avatars import COLOURS, MAX_INITIALS, default_avatar_path
from web.display.avatars import avatar_of
from web.lookups import find_users
from web.pages.errors import redirect_to_login
from web.visitors import AVATAR_CACHE_SECONDS, Request

# Apps and other servers load these images too.
_PUBLIC_HEADERS = {
    "Cache-Control": "public, max-age=2592000, immutable",
    "Cross-Origin-Resource-Policy": "cross-origin",
    "Access-Control-Allow-Origin": "*",
}


def default_avatar(request: HttpRequest, colour: str, initials: str) -> HttpResponse:
    from web.display.avatar_pngs import draw_avatar  # imported lazily, because it loads Pillow

    if colour not in COLOURS or len(initials) > MAX_INITIALS or not initials.isprintable():
        raise Http404
    return HttpResponse(draw_avatar(colour, initials), "image/png", headers=_PUBLIC_HEADERS)


def default_banner(request: HttpRequest, user_id: int) -> HttpResponse:
    from web.display.avatar_pngs import draw_banner  # imported lazily, because it loads Pillow

    return HttpResponse(draw_banner(user_id), "image/png", headers=_PUBLIC_HEADERS)


def own_avatar(request: Request) -> HttpResponse:
    """Redirects to the visitor's avatar, or to its colour if the accounts service is down."""
    user_id = request.viewer_id
    if user_id is None:
        return redirect_to_login(request)
    user = find_users([str(user_id)]).get(str(user_id))
    response = redirect(avatar_of(user) if user else default_avatar_path(user_id, ""))
    response["Cache-Control"] = f"private, max-age={AVATAR_CACHE_SECONDS}"
    return response
