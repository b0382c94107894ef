"""The addresses of people's avatars. Without a picture, avatar and banner are drawn from the id."""

import random
from functools import lru_cache
from typing import NamedTuple

from django.utils.html import format_html
from django.utils.safestring import SafeString

from hydration.shapes import Json

# Browsers keep a drawn avatar for a year. Raise this number when the drawing changes.
VERSION = 2

_BANNER = """<svg class="banner" viewBox="0 0 600 128" preserveAspectRatio="xMidYMid slice"
 aria-hidden="true"><rect width="600" height="128" fill="{back}"/><g fill="{body}">
<circle cx="{far}" cy="270" r="230" opacity=".35"/><circle cx="{near}" cy="230" r="170"/>
</g></svg>"""
_SVG = """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 48 48" width="96" height="96">
<rect width="48" height="48" fill="{back}"/>
<rect x="{x}" y="{y}" width="48" height="48" rx="{radius}" fill="{body}"
 transform="rotate({turn} 24 24)"/>
<g transform="translate({dx} {dy}) rotate({tilt} 24 24)" fill="#1b1f24" stroke="#1b1f24">
<circle cx="{left}" cy="22" r="1.7" stroke="none"/>
<circle cx="{right}" cy="22" r="1.7" stroke="none"/>
<path d="M{mouth_left} 28q{half} {smile} {width} 0" fill="{mouth}" stroke-width="1.6"
 stroke-linecap="round"/>
</g></svg>"""


def avatar_of(user: Json) -> str:
    """JSON that an older process has cached lacks the field."""
    return user.get("avatar_url") or drawn_avatar_of(user["id"])


def drawn_avatar_of(user_id: int | str) -> str:
    return f"/avatars/{user_id}.svg?v={VERSION}"


class Colour(NamedTuple):
    """In OKLCH, equal steps of hue look equally far apart, and all hues look equally light."""

    lightness: int  # in per cent
    chroma: float
    hue: int

    def __str__(self) -> str:
        return f"oklch({self.lightness}% {self.chroma} {self.hue})"


class Face(NamedTuple):
    """The measures of an avatar of 48 by 48, in the order in which they are drawn by lot."""

    gap: int  # from the middle to an eye
    width: int  # of the mouth
    x: int
    y: int
    radius: int
    turn: int
    dx: int
    dy: int
    tilt: int
    smile: int
    mouth: str  # its filling


@lru_cache(1024)
def draw(user_id: int) -> str:
    """An SVG of about 700 bytes."""
    face, (back, body) = face_of(user_id), colours_of(user_id)
    return _SVG.format(
        back=back,
        body=body,
        left=24 - face.gap,
        right=24 + face.gap,
        mouth_left=24 - face.width / 2,
        half=face.width / 2,
        **face._asdict(),
    )


def draw_banner(user_id: int) -> SafeString:
    """An SVG element in the colours of the avatar."""
    (back, body), (far, near) = colours_of(user_id), hills_of(user_id)
    return format_html(_BANNER, back=str(back), body=str(body), far=far, near=near)


def face_of(user_id: int) -> Face:
    pick = random.Random(user_id)  # noqa: S311 a drawing
    return Face(
        gap=pick.randint(5, 8),
        width=pick.randint(6, 10),
        x=pick.randint(-8, 8),
        y=pick.randint(6, 12),
        radius=pick.choice((10, 16, 24)),
        turn=pick.randint(-40, 40),
        dx=pick.randint(-3, 3),
        dy=pick.randint(-1, 4),
        tilt=pick.randint(-8, 8),
        smile=pick.randint(3, 6),
        mouth=pick.choice(("none", "#1b1f24")),
    )


def hills_of(user_id: int) -> tuple[int, int]:
    """The middles of the banner's far hill and near hill."""
    pick = random.Random(user_id)  # noqa: S311 a drawing
    return pick.randint(260, 400), pick.randint(460, 580)


def colours_of(user_id: int) -> tuple[Colour, Colour]:
    """A deep background and a light body, on which the eyes show. The id is the body's hue."""
    pick = random.Random(f"colours {user_id}")  # noqa: S311 a drawing
    hue = user_id % 360
    back_hue = (5 * hue + 250) % 360  # similar bodies get different backgrounds
    return Colour(pick.randint(38, 58), 0.11, back_hue), Colour(pick.randint(74, 86), 0.13, hue)
