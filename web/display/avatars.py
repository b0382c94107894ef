"""The URLs of avatars, and the default avatar and banner, which are drawn from the user's id."""

import random
from functools import lru_cache
from typing import NamedTuple

from django.utils.html import format_html
from django.utils.safestring import SafeString

from operations.json_types import UserSummary

# Browsers cache a drawn avatar for a year. Increment this number when the drawing changes.
DRAWING_VERSION = 2

_BANNER_SVG = """<svg class="banner" viewBox="0 0 600 128" preserveAspectRatio="xMidYMid slice"
 aria-hidden="true"><rect width="600" height="128" fill="{back}"/><g fill="{body}">
<circle cx="{far}" cy="270" r="230" opacity=".35"/><circle cx="{near}" cy="230" r="170"/>
</g></svg>"""
_AVATAR_SVG = """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 48 48" width="96" height="96">
<rect width="48" height="48" fill="{back}"/>
<rect x="{x}" y="{y}" width="48" height="48" rx="{radius}" fill="{body}"
 transform="rotate({turn} 24 24)"/>
<g transform="translate({dx} {dy}) rotate({tilt} 24 24)" fill="#1b1f24" stroke="#1b1f24">
<circle cx="{left}" cy="22" r="1.7" stroke="none"/>
<circle cx="{right}" cy="22" r="1.7" stroke="none"/>
<path d="M{mouth_left} 28q{half} {smile} {width} 0" fill="{mouth}" stroke-width="1.6"
 stroke-linecap="round"/>
</g></svg>"""


def avatar_of(user: UserSummary) -> str:
    """Returns the URL of the user's uploaded avatar, or otherwise of the default avatar."""
    return user["avatar_url"] or drawn_avatar_of(user["id"])


def drawn_avatar_of(user_id: int | str) -> str:
    return f"/avatars/{user_id}.svg?v={DRAWING_VERSION}"


class Colour(NamedTuple):
    """A colour in the OKLCH space, in which all hues look equally light and evenly spaced."""

    lightness: int  # in per cent
    chroma: float
    hue: int

    def __str__(self) -> str:
        return f"oklch({self.lightness}% {self.chroma} {self.hue})"


class AvatarShape(NamedTuple):
    """The geometry of a 48 by 48 avatar. Its values are picked at random in this order."""

    gap: int  # the distance from the middle to an eye
    width: int  # the mouth's width
    x: int
    y: int
    radius: int
    turn: int  # the body's rotation, in degrees
    dx: int
    dy: int
    tilt: int  # the rotation of the eyes and the mouth, in degrees
    smile: int
    mouth: str  # the mouth's fill colour


@lru_cache(1024)
def draw_avatar(user_id: int) -> str:
    """Returns an SVG of about 700 bytes."""
    shape, (background, body) = shape_of(user_id), colours_of(user_id)
    return _AVATAR_SVG.format(
        back=background,
        body=body,
        left=24 - shape.gap,
        right=24 + shape.gap,
        mouth_left=24 - shape.width / 2,
        half=shape.width / 2,
        **shape._asdict(),
    )


def draw_banner(user_id: int) -> SafeString:
    """Returns an SVG element in the colours of the avatar."""
    (background, body), (far, near) = colours_of(user_id), hills_of(user_id)
    return format_html(_BANNER_SVG, back=str(background), body=str(body), far=far, near=near)


def shape_of(user_id: int) -> AvatarShape:
    generator = random.Random(user_id)  # noqa: S311 not used for security
    return AvatarShape(
        gap=generator.randint(5, 8),
        width=generator.randint(6, 10),
        x=generator.randint(-8, 8),
        y=generator.randint(6, 12),
        radius=generator.choice((10, 16, 24)),
        turn=generator.randint(-40, 40),
        dx=generator.randint(-3, 3),
        dy=generator.randint(-1, 4),
        tilt=generator.randint(-8, 8),
        smile=generator.randint(3, 6),
        mouth=generator.choice(("none", "#1b1f24")),
    )


def hills_of(user_id: int) -> tuple[int, int]:
    """Returns the x coordinates of the banner's far hill and near hill."""
    generator = random.Random(user_id)  # noqa: S311 not used for security
    return generator.randint(260, 400), generator.randint(460, 580)


def colours_of(user_id: int) -> tuple[Colour, Colour]:
    """Returns a dark background colour and a light body colour, both derived from the id."""
    generator = random.Random(f"colours {user_id}")  # noqa: S311 not used for security
    hue = user_id % 360
    back_hue = (5 * hue + 250) % 360  # similar body colours get different backgrounds
    return Colour(generator.randint(38, 58), 0.11, back_hue), Colour(
        generator.randint(74, 86), 0.13, hue
    )
