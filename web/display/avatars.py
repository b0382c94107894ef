"""The URLs of users' avatars, and the default banner of a profile."""

import random

from django.utils.html import format_html
from django.utils.safestring import SafeString

from common.default_avatars import choose_colour, default_avatar_path
from operations.json_types import UserSummary

HILL_OPACITY = 0.14
_BANNER_SVG = """<svg class="banner" viewBox="0 0 600 128" preserveAspectRatio="xMidYMid slice"
 aria-hidden="true"><rect width="600" height="128" fill="#{colour}"/>
<g fill="#fff" fill-opacity="{opacity}"><circle cx="{far}" cy="270" r="230"/>
<circle cx="{near}" cy="230" r="170"/></g></svg>"""


def avatar_of(user: UserSummary) -> str:
    """Returns the URL of the user's uploaded avatar, or otherwise of the default avatar."""
    return user["avatar_url"] or drawn_avatar_of(user)


def drawn_avatar_of(user: UserSummary) -> str:
    return default_avatar_path(user["id"], user["display_name"])


def draw_banner(user_id: int) -> SafeString:
    """Returns an SVG element in the colour of the default avatar."""
    colour, (far, near) = choose_colour(user_id), hills_of(user_id)
    return format_html(_BANNER_SVG, colour=colour, opacity=HILL_OPACITY, far=far, near=near)


def hills_of(user_id: int) -> tuple[int, int]:
    """Returns the x coordinates of the banner's far hill and near hill."""
    generator = random.Random(user_id)  # noqa: S311 not used for security
    return generator.randint(260, 400), generator.randint(460, 580)
