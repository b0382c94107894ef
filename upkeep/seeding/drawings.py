"""Flat illustrations for the demo. Coordinates are hundredths of an image's width."""

import math
import random
from collections.abc import Sequence

from PIL import Image, ImageDraw, ImageOps

_OVERSAMPLING = 2  # Pillow draws without antialiasing

# The sky's top and bottom, the sun or moon, and three ridges from far to near.
PALETTES = {
    "dawn": ("#8e9fd6", "#ffd9b8", "#fff6dc", "#b79ac0", "#82729f", "#4b4a73"),
    "day": ("#5aa9e6", "#e2f4fb", "#fffbe0", "#9cc5c9", "#5f9f86", "#356b54"),
    "dusk": ("#6b4488", "#ffab5e", "#ffe9a8", "#c8637a", "#8a4269", "#472a52"),
    "night": ("#0d1738", "#3d5590", "#f4f1de", "#2d4074", "#1e2d58", "#111b3b"),
    "fog": ("#b9c7cf", "#f1eee6", "#ffffff", "#c0cbcb", "#98abad", "#667f83"),
}


class _Canvas:
    def __init__(self, size: tuple[int, int], top: str, bottom: str) -> None:
        width, height = (side * _OVERSAMPLING for side in size)
        column = ImageOps.colorize(Image.linear_gradient("L").crop((0, 0, 1, 256)), top, bottom)
        self._image = column.resize((width, height), Image.Resampling.NEAREST)
        self._draw = ImageDraw.Draw(self._image, "RGBA")
        self._unit = width / 100
        self.height = height / self._unit

    def oval(self, colour: str, x: float, y: float, rx: float, ry: float = 0) -> None:
        ry = ry or rx
        self._draw.ellipse(self._pixels([x - rx, y - ry, x + rx, y + ry]), colour)

    def lower_half(self, colour: str, x: float, y: float, rx: float, ry: float) -> None:
        self._draw.chord(self._pixels([x - rx, y - ry, x + rx, y + ry]), 0, 180, colour)

    def box(self, colour: str, x: float, y: float, width: float, height: float) -> None:
        self._draw.rectangle(self._pixels([x, y, x + width, y + height]), colour)

    def polygon(self, colour: str, points: Sequence[float]) -> None:
        self._draw.polygon(self._pixels(points), colour)

    def line(self, colour: str, width: float, points: Sequence[float]) -> None:
        self._draw.line(self._pixels(points), colour, round(width * self._unit))

    def finish(self) -> Image.Image:
        return self._image.reduce(_OVERSAMPLING)

    def _pixels(self, values: Sequence[float]) -> list[float]:
        return [value * self._unit for value in values]


def landscape(light: str, *details: str, size: tuple[int, int] = (640, 400)) -> Image.Image:
    """Draws a landscape. The details are any of: lake, boat, birds, train."""
    rng = random.Random(f"{light} {details} {size}")  # noqa: S311 not for security
    top, bottom, sun, *ridges = PALETTES[light]
    canvas = _Canvas(size, top, bottom)
    height, sun_x = canvas.height, rng.uniform(40, 70)
    for _ in range(50 if light == "night" else 0):
        canvas.oval(sun, rng.uniform(0, 100), rng.uniform(0, height / 2), 0.15)
    canvas.oval(f"{sun}30", sun_x, 0.32 * height, 0.14 * height)
    canvas.oval(sun, sun_x, 0.32 * height, 0.09 * height)
    for level, colour in zip((0.5, 0.6, 0.7), ridges, strict=True):
        shift = rng.uniform(0, 300)
        outline = [100, height, 0, height]
        for x in range(101):
            wave = 0.06 * math.sin((x + shift) / 13) + 0.02 * math.sin((x + shift) / 4.7)
            outline += [x, (level + wave) * height]
        canvas.polygon(colour, outline)

    ground = 0.88 * height
    if "lake" in details:
        canvas.box(top, 0, 0.74 * height, 100, height)
        for row in range(6):
            canvas.oval(sun, sun_x + rng.uniform(-2, 2), (0.77 + row / 27) * height, 8 - row, 0.2)
    if "boat" in details:
        canvas.box("#e8b23a", 29, ground - 9, 3, 4)
        canvas.box("#ffffff", 22, ground - 5, 17, 5)
        canvas.polygon("#c8402f", [17, ground, 45, ground, 41, ground + 3, 19, ground + 3])
        for x in range(24, 38, 3):
            canvas.oval(ridges[2], x + 0.5, ground - 2.7, 0.9)
    if "train" in details:
        canvas.box(ridges[0], 0, ground, 100, 0.7)
        for x in range(14, 80, 18):
            canvas.box("#b5382e", x, ground - 5, 17.3, 4.8)
            for window in range(5):
                canvas.box("#ffe9a8", x + 1.6 + 3 * window, ground - 4, 2, 1.7)
    for place in range(-4, 5) if "birds" in details else ():
        x, y = 25 + 6 * abs(place), 0.22 * height + 2.2 * place
        canvas.line(ridges[2], 0.4, [x - 1.6, y - 1, x, y, x + 1.6, y - 1.2])
    return canvas.finish()


def door(paint: str, wall: str) -> Image.Image:
    canvas = _Canvas((520, 520), wall, wall)
    canvas.box("#8d8883", 0, 86, 100, 14)
    for colour, radius in (("#f7f2e8", 21), (paint, 17)):
        canvas.oval(colour, 50, 36, radius)
        canvas.box(colour, 50 - radius, 36, 2 * radius, 50)
    for x in (37, 52):
        for y in (38, 63):
            canvas.box("#00000030", x, y, 11, 19)
    canvas.oval("#d7ecf2", 50, 29, 5)
    canvas.oval("#f2c84b", 63, 60, 1.5)
    canvas.box("#c9c3ba", 26, 85, 48, 4)
    canvas.oval("#4c8552", 84, 69, 8, 11)
    canvas.polygon("#b9603c", [77, 77, 91, 77, 89, 89, 79, 89])
    return canvas.finish()


def bowl(glaze: str, radius: float, depth: float) -> Image.Image:
    canvas = _table()
    canvas.oval("#00000025", 52, 57, radius, 3)
    canvas.box("#8a6244", 41, 53, 18, 4)
    canvas.lower_half(glaze, 50, 55 - depth, radius, depth)
    canvas.oval("#faf3e3", 50, 55 - depth, radius, 5)
    canvas.oval(f"{glaze}a0", 50, 55 - depth, radius - 1.5, 4)
    return canvas.finish()


def loaf(crust: str, radius: int) -> Image.Image:
    canvas = _table()
    canvas.oval("#f8f4ec", 50, 54, 41, 10)
    canvas.oval(crust, 50, 41, radius, 17)
    canvas.oval("#ffffff20", 49, 37, radius - 4, 12)
    for x in range(62 - radius, 42 + radius, 11):
        canvas.polygon("#f6dfae", [x + 4, 29, x + 2, 37, x - 4, 44, x - 2, 35])
    return canvas.finish()


def tomatoes() -> Image.Image:
    canvas = _Canvas((560, 420), "#bfe3f2", "#f6f3d9")
    canvas.line("#3f7a3c", 1.6, [50, 75, 49, 40, 51, 6])
    for x, y, colour in ((36, 24, "#a5c65a"), (64, 38, "#e03e2d"), (35, 54, "#8fb94e")):
        canvas.oval("#56994b", 61 if x < 50 else 38, y - 2 if x > 50 else y + 4, 11, 3)
        canvas.oval(colour, x, y, 8, 7)
        canvas.oval("#ffffff70", x - 3, y - 2, 1.5)
        canvas.line("#3f7a3c", 1, [50, y - 8, x, y - 11, x, y - 6])
        canvas.oval("#3f7a3c", x, y - 6.5, 3.5, 1)
    return canvas.finish()


def portrait(hue: int, skin: str, hair: str, style: str) -> Image.Image:
    """Draws a portrait. The style is short, long, bun or beard."""
    canvas = _Canvas((200, 200), f"hsl({hue}, 65%, 84%)", f"hsl({hue}, 55%, 72%)")
    if style == "long":
        canvas.oval(hair, 50, 54, 29, 37)
    if style == "bun":
        canvas.oval(hair, 50, 16, 10)
    canvas.oval(f"hsl({hue}, 45%, 36%)", 50, 103, 37, 27)
    canvas.oval(skin, 50, 73, 9, 11)
    canvas.oval(hair, 50, 41, 24)
    canvas.oval(skin, 50, 50, 20, 23)
    canvas.oval(hair, 45, 29, 17, 8)
    if style == "beard":
        canvas.lower_half(hair, 50, 56, 20, 20)
    for x in (42, 58):
        canvas.oval("#241c1a", x, 48, 2, 2.5)
    canvas.lower_half("#ffffff", 50, 60, 6.5, 4.5)
    return canvas.finish()


def _table() -> _Canvas:
    canvas = _Canvas((560, 420), "#f3ebdf", "#dccbb4")
    canvas.box("#c39a6b", 0, 47, 100, 28)
    return canvas
