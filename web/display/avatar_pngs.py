"""The default avatars and banners of `web.display.avatars` as PNG, because apps cannot show SVG."""

import math
from functools import lru_cache
from io import BytesIO

from PIL import Image, ImageDraw

from web.display.avatars import Colour, colours_of, hills_of, shape_of

_LINE_COLOUR = "#1b1f24"
_SCALE = 8  # pixels per SVG unit; the image is then halved, which smooths its edges
# These matrices convert OKLab to cone responses, and cone responses to linear sRGB:
# https://www.w3.org/TR/css-color-4/#color-conversion-code
_TO_CONES = ((0.39634, 0.21580), (-0.10556, -0.06385), (-0.08948, -1.29149))
_TO_RGB = (
    (4.07674, -3.30771, 0.23097),
    (-1.26844, 2.60976, -0.34132),
    (-0.00420, -0.70342, 1.70761),
)

_Point = tuple[float, float]


@lru_cache(256)
def draw_avatar(user_id: int) -> bytes:
    shape, (background, body) = shape_of(user_id), map(_to_rgb, colours_of(user_id))
    image = Image.new("RGB", (48 * _SCALE, 48 * _SCALE), background)
    pen = ImageDraw.Draw(image)

    outline = []
    straight_length = 48 - 2 * shape.radius
    for quarter, (right, down) in enumerate(((1, 1), (0, 1), (0, 0), (1, 0))):
        x, y = (
            shape.x + shape.radius + right * straight_length,
            shape.y + shape.radius + down * straight_length,
        )
        for angle in map(math.radians, range(90 * quarter, 90 * quarter + 91, 5)):
            outline.append((x + shape.radius * math.cos(angle), y + shape.radius * math.sin(angle)))
    pen.polygon([_transform(point, shape.turn) for point in outline], body)

    steps = [step / 12 for step in range(13)]
    curve = [(24 + shape.width * (t - 0.5), 28 + 2 * shape.smile * t * (1 - t)) for t in steps]
    mouth = [_transform(point, shape.tilt, shape.dx, shape.dy) for point in curve]
    if shape.mouth != "none":
        pen.polygon(mouth, _LINE_COLOUR)
    pen.line(mouth, _LINE_COLOUR, round(1.6 * _SCALE), "curve")
    for end in (mouth[0], mouth[-1]):
        pen.circle(end, 0.75 * _SCALE, _LINE_COLOUR)
    for x in (24 - shape.gap, 24 + shape.gap):
        pen.circle(_transform((x, 22), shape.tilt, shape.dx, shape.dy), 1.7 * _SCALE, _LINE_COLOUR)
    return _encode(image)


@lru_cache(64)
def draw_banner(user_id: int) -> bytes:
    (background, body), (far, near) = map(_to_rgb, colours_of(user_id)), hills_of(user_id)
    # Apps show a taller banner than our pages do.
    image = Image.new("RGB", (1200, 400), background)
    pen = ImageDraw.Draw(image, "RGBA")
    pen.circle((2 * far, 684), 460, (*body, 89))
    pen.circle((2 * near, 604), 340, body)
    return _encode(image)


def _transform(point: _Point, degrees: int, dx: int = 0, dy: int = 0) -> _Point:
    """Rotates the point around the centre, moves it, and converts it to pixels."""
    rotation = complex(math.cos(math.radians(degrees)), math.sin(math.radians(degrees)))
    pixel = (complex(point[0] - 24, point[1] - 24) * rotation + complex(24 + dx, 24 + dy)) * _SCALE
    return pixel.real, pixel.imag


def _to_rgb(colour: Colour) -> tuple[int, ...]:
    a, b = (colour.chroma * function(math.radians(colour.hue)) for function in (math.cos, math.sin))
    cones = [
        (colour.lightness / 100 + weight_a * a + weight_b * b) ** 3
        for weight_a, weight_b in _TO_CONES
    ]
    linear = [min(max(math.sumprod(row, cones), 0), 1) for row in _TO_RGB]
    return tuple(
        round(255 * (12.92 * c if c < 0.0031308 else 1.055 * c ** (1 / 2.4) - 0.055))
        for c in linear
    )


def _encode(image: Image.Image) -> bytes:
    file = BytesIO()
    image.reduce(2).save(file, "PNG")
    return file.getvalue()
