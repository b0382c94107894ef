"""Converts still images: rotates them upright, converts to sRGB, scales down and re-encodes.

Only the pixels are encoded again, so all metadata is dropped.
"""

import math
from pathlib import Path

import blurhash
from PIL import Image, ImageOps

from common.limits import media as limits

from .colours import in_srgb
from .opening import in_plain_mode, open_image
from .results import Crop, Processed, Refused, gettext_noop

Size = tuple[int, int]

QUALITY = 85
# A preview gets the best of these qualities with which ten previews fit into 2 MB.
PREVIEW_QUALITIES = (75, 55, 40, 25)
_PREVIEW_BYTES = 200_000
# With this gap, Pillow halves a 12-megapixel photo cheaply before it resamples it.
REDUCING_GAP = 1.5
_BLURHASH_SIDE = 24  # small, because the BlurHash encoder is pure Python and slow
_MIN_LINK_SIDE = 50  # smaller images are icons or tracking pixels
_EMOJI_SIZE = (768, 96)  # Misskey's emoji may be whole words
# The longest sides that the formats allow.
_MAX_JPEG_SIDE = 65_500
_MAX_WEBP_SIDE = 16_383


def convert(
    source: Path, format: str, folder: Path, profile_size: Size | None, crop: Crop | None
) -> Processed:
    # Each step replaces `image`, which frees up to 256 MB.
    image, colours, rotation = open_image(source, format)
    size = _limit_size(image.size)
    if format == "jpeg":
        image.draft(None, size)  # decodes at a fraction of the size
    image.load()

    image = in_plain_mode(image)
    size = fit_size(size, _MAX_WEBP_SIDE if image.mode == "RGBA" else _MAX_JPEG_SIDE)
    if image.size != size:
        image = image.resize(size, Image.Resampling.LANCZOS)
    if rotation is not None:
        image = image.transpose(rotation)
    if profile_size:
        image = _cropped(image, profile_size, crop or (0, 0, 1, 1))
    image = in_srgb(image, colours)
    if image.mode == "RGBA":
        image = image.convert("RGBa").convert("RGBA")  # wipes the colours of transparent pixels
    return write(image, folder, is_drawing=format in ("png", "gif", "bmp"))


def convert_for_link(source: Path, format: str, folder: Path) -> Processed:
    """Converts a link preview's image at a small size. Refuses it if it is tiny or huge."""
    image, colours, rotation = open_image(source, format)
    size = fit_size(image.size, limits.SMALL_PREVIEW_SIDE)
    if min(size) < _MIN_LINK_SIDE:
        raise Refused(gettext_noop("is too small or too narrow"))
    if format == "jpeg" and "progressive" not in image.info:  # progressive JPEGs decode in full
        image.draft(None, size)
    if image.width * image.height > limits.MAX_LINK_PIXELS:
        raise Refused(gettext_noop("has more than %(limit)s pixels"), limit=limits.MAX_LINK_PIXELS)

    image = in_plain_mode(image).resize(size, Image.Resampling.LANCZOS)
    if rotation is not None:
        image = image.transpose(rotation)
    return write(in_srgb(image, colours), folder, is_drawing=format in ("png", "gif", "bmp"))


def convert_for_emoji(source: Path, format: str, folder: Path) -> Processed:
    """Converts a custom emoji at a small size. An animation keeps only its first frame."""
    image, colours, _ = open_image(source, format)
    if image.width * image.height > limits.MAX_LINK_PIXELS:
        raise Refused(gettext_noop("has more than %(limit)s pixels"), limit=limits.MAX_LINK_PIXELS)
    image = in_plain_mode(image)
    image.thumbnail(_EMOJI_SIZE, Image.Resampling.LANCZOS)
    return write(in_srgb(image, colours), folder, is_drawing=True)


def write(image: Image.Image, folder: Path, *, is_drawing: bool) -> Processed:
    """Saves an RGB or RGBA image and its preview."""
    preview = image.resize(fit_size(image.size, limits.PREVIEW_SIDE), reducing_gap=REDUCING_GAP)
    return Processed(
        kind="image",
        file=save(image, folder / "file", is_drawing=is_drawing),
        preview=save_preview(preview, folder, is_drawing=is_drawing),
        width=image.width,
        height=image.height,
        blurhash=blurhash_of(preview),
    )


def save_preview(preview: Image.Image, folder: Path, *, is_drawing: bool = False) -> Path:
    """Saves a preview or a poster. It can exceed `_PREVIEW_BYTES` only at the lowest quality.

    A small image's preview keeps the full quality, because it can replace a lost file.
    """
    is_small = max(preview.size) <= limits.SMALL_PREVIEW_SIDE
    for quality in (QUALITY,) if is_small else PREVIEW_QUALITIES:
        path = save(preview, folder / "preview", is_drawing=is_drawing, quality=quality)
        if path.stat().st_size <= _PREVIEW_BYTES:
            break
    return path


def save(
    image: Image.Image, stem: Path, *, is_drawing: bool = False, quality: int = QUALITY
) -> Path:
    """Saves as WebP or JPEG. Drawings skip chroma subsampling, which blurs coloured text."""
    image.info = {}  # otherwise Pillow copies the original's comment into the new file
    if image.mode == "RGBA":
        path = stem.with_suffix(".webp")
        image.save(path, quality=quality, method=2)
    else:
        path = stem.with_suffix(".jpg")
        image.save(path, quality=quality, subsampling="4:4:4" if is_drawing else "4:2:0")
    return path


def blurhash_of(image: Image.Image) -> str:
    thumbnail = image.resize((_BLURHASH_SIDE, _BLURHASH_SIDE), Image.Resampling.BOX).convert("RGBA")
    thumbnail = Image.alpha_composite(Image.new("RGBA", thumbnail.size, "white"), thumbnail)
    rows = [
        [thumbnail.getpixel((x, y)) for x in range(thumbnail.width)]
        for y in range(thumbnail.height)
    ]
    return str(blurhash.encode(rows, 4, 3))


def fit_size(size: Size, longest_side: int) -> Size:
    scale = min(1, longest_side / max(size))
    return max(1, round(size[0] * scale)), max(1, round(size[1] * scale))


def _limit_size(size: Size) -> Size:
    """Returns the size to store. A long image is limited by area, so its text stays readable."""
    scale = min(limits.LONG_IMAGE_WIDTH / min(size), limits.IMAGE_SIDE / math.sqrt(math.prod(size)))
    return fit_size(size, max(limits.IMAGE_SIDE, int(max(size) * scale)))


def _cropped(image: Image.Image, size: Size, crop: Crop) -> Image.Image:
    """Returns the largest centred region of `crop` that has the aspect ratio of `size`."""
    left, top, width, height = crop
    left, right = _pixel_range(left, width, image.width)
    top, bottom = _pixel_range(top, height, image.height)
    image = image.crop((left, top, right, bottom))
    longest_side = min(image.width, image.height * size[0] // size[1])
    return ImageOps.fit(image, fit_size(size, longest_side), Image.Resampling.LANCZOS)


def _pixel_range(start: float, length: float, pixels: int) -> tuple[int, int]:
    """Converts fractions to a range of pixels that is inside the image and never empty."""
    first = min(max(round(start * pixels), 0), pixels - 1)
    return first, min(max(round((start + length) * pixels), first + 1), pixels)
