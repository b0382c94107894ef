"""Draws the default avatars and banners as PNG, because apps cannot show SVG."""

from functools import lru_cache
from io import BytesIO
from pathlib import Path

from PIL import Image, ImageDraw, ImageFont

from common.default_avatars import choose_colour
from web.display.avatars import HILL_OPACITY, hills_of

_SIZE = 256  # pixels
_NUM_SHADES = 16  # a palette makes the file a third of the size
_FONT_FILE = Path(__file__).parents[1] / "fonts" / "inter-capitals.ttf"


@lru_cache(512)
def draw_avatar(colour: str, initials: str) -> bytes:
    """Draws the colour alone if the font lacks one of the letters."""
    image = Image.new("RGB", (_SIZE, _SIZE), f"#{colour}")
    font = ImageFont.truetype(_FONT_FILE, _SIZE * 0.39)
    if all(font.getmask(letter).getbbox() for letter in initials):
        ImageDraw.Draw(image).text((_SIZE / 2, _SIZE / 2), initials, "white", font, anchor="mm")
    return _encode(image)


@lru_cache(64)
def draw_banner(user_id: int) -> bytes:
    """Draws the banner taller than our pages do, as apps show it."""
    far, near = hills_of(user_id)
    image = Image.new("RGB", (1200, 400), f"#{choose_colour(user_id)}")
    pen, hill_colour = ImageDraw.Draw(image, "RGBA"), (255, 255, 255, round(255 * HILL_OPACITY))
    pen.circle((2 * far, 684), 460, hill_colour)
    pen.circle((2 * near, 604), 340, hill_colour)
    return _encode(image)


def _encode(image: Image.Image) -> bytes:
    file = BytesIO()
    image.quantize(_NUM_SHADES).save(file, "PNG")
    return file.getvalue()
