"""Draws the site's logo on white, in the sizes that browsers, phones and link previews need."""

from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from PIL import Image

from . import formats
from .colours import in_srgb
from .images import Size, fit_size
from .opening import in_plain_mode, open_image
from .results import Refused, gettext_noop


class _Layout(NamedTuple):
    size: Size
    share: float  # of the width and the height that the logo may fill


_LAYOUTS = {
    "icon": _Layout((64, 64), 1),
    "apple": _Layout((180, 180), 1),
    "192": _Layout((192, 192), 1),
    "512": _Layout((512, 512), 1),
    "maskable": _Layout((512, 512), 0.56),  # a launcher may crop it to a circle of 80 %
    "card": _Layout((1200, 630), 0.7),
}
# A logo with transparency gets a margin, so that rounded corners do not cut it.
_MAX_TRANSPARENT_SHARE = 0.84
_MAX_SIDE = 2400
_MAX_VISIBLE_BRIGHTNESS = 245


def render(source: Path, folder: Path) -> list[Path]:
    logo = _read(source)
    images = {folder / f"{kind}.png": _draw(logo, layout) for kind, layout in _LAYOUTS.items()}
    if not any(images[folder / "512.png"].convert("L").histogram()[:_MAX_VISIBLE_BRIGHTNESS]):
        raise Refused(gettext_noop("is invisible on a white background; use a darker version"))
    for path, image in images.items():
        image.save(path)
    return list(images)


def _read(source: Path) -> Image.Image:
    """Returns the logo upright, in RGB or RGBA, and without a transparent border."""
    image, colours, rotation = open_image(source, _detect_format(source))
    image = in_plain_mode(image).resize(fit_size(image.size, _MAX_SIDE), Image.Resampling.LANCZOS)
    if rotation is not None:
        image = image.transpose(rotation)
    image = in_srgb(image, colours)
    return image.crop(image.getbbox()) if image.mode == "RGBA" else image


def _detect_format(source: Path) -> str:
    with suppress(Refused):
        if (format := formats.detect(source)) in ("png", "jpeg", "webp"):
            return format
    raise Refused(gettext_noop("must be a PNG, JPEG or WebP image; export an SVG as PNG first"))


def _draw(logo: Image.Image, layout: _Layout) -> Image.Image:
    width, height = layout.size
    share = min(layout.share, _MAX_TRANSPARENT_SHARE) if logo.mode == "RGBA" else layout.share
    scale = share * min(width / logo.width, height / logo.height)
    size = max(1, round(logo.width * scale)), max(1, round(logo.height * scale))
    logo = logo.convert("RGBA").resize(size, Image.Resampling.LANCZOS)
    canvas = Image.new("RGB", layout.size, "white")
    canvas.paste(logo, ((width - logo.width) // 2, (height - logo.height) // 2), mask=logo)
    return canvas
