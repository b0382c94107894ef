"""Opens an image with Pillow, and reads its colours and orientation."""

import io
import math
import re
import struct
import warnings
from pathlib import Path
from typing import NamedTuple

from PIL import ExifTags, Image, ImageFile, ImageMath, PngImagePlugin, UnidentifiedImageError

from common.limits import media as limits

from . import avifs, pngs, truncation
from .colours import Colours
from .results import DAMAGED_MESSAGE, Refused, gettext_noop

_TOO_MANY_PIXELS_MESSAGE = gettext_noop(
    "is too large: a picture may have %(limit)s megapixels at most"
)
# Pillow does not read this box of an AVIF. The first such box belongs to the main image.
_NCLX = re.compile(rb"colrnclx\0(.)\0(.)", re.DOTALL)
_AVIF_HEADER_BYTES = 65_536
_PADDING_BYTES = bytes(range(1, 255))
_MAX_COMPARED_PIXELS = 13_000_000
# Browsers treat these transfer curves (BT.709 and its relatives) as the sRGB curve, except in a
# PNG.
_VIDEO_CURVES = (1, 6, 14, 15)

# Maps each EXIF orientation to the operation that makes the image upright.
_TO_UPRIGHT = {
    2: Image.Transpose.FLIP_LEFT_RIGHT,
    3: Image.Transpose.ROTATE_180,
    4: Image.Transpose.FLIP_TOP_BOTTOM,
    5: Image.Transpose.TRANSPOSE,
    6: Image.Transpose.ROTATE_270,
    7: Image.Transpose.TRANSVERSE,
    8: Image.Transpose.ROTATE_90,
}

PngImagePlugin.MAX_TEXT_CHUNK = 16 * limits.MEGABYTE  # also limits an ICC profile


class OpenedImage(NamedTuple):
    image: Image.Image  # not decoded yet
    colours: Colours
    rotation: Image.Transpose | None  # makes it upright


def open_image(source: Path, format: str) -> OpenedImage:
    if format == "png":
        return _open_png(source)
    if format == "avif":
        return _open_avif(source)
    if format == "heif":
        _register_heif()
    image = _open_jpeg(source) if format == "jpeg" else _open(source, format)
    nclx = image.info.get("nclx_profile", {})
    code_points = (nclx.get("color_primaries", 0), nclx.get("transfer_characteristics", 0))
    return _describe(image, *code_points)


def in_plain_mode(image: Image.Image) -> Image.Image:
    """Converts to 8 bits a channel, without a palette, and with alpha only if a pixel uses it."""
    if image.mode.startswith("I"):
        image = _from_16_bit_grey(image)
    if image.has_transparency_data:
        image = image if image.mode == "RGBA" else image.convert("RGBA")
        if image.getchannel("A").getextrema() != (255, 255):
            return image
    return image if image.mode in ("RGB", "L", "CMYK") else image.convert("RGB")


def _open(source: Path | bytes, format: str) -> ImageFile.ImageFile:
    """Opens the image and checks its size. Only the header is read."""
    file = source if isinstance(source, Path) else io.BytesIO(source)
    try:
        with warnings.catch_warnings(action="error", category=Image.DecompressionBombWarning):
            image = Image.open(file, formats=[format])
    except Image.DecompressionBombError, Image.DecompressionBombWarning:
        raise Refused(_TOO_MANY_PIXELS_MESSAGE, limit=limits.MAX_MEGAPIXELS) from None
    if math.prod(image.size) // 1_000_000 > limits.MAX_MEGAPIXELS:
        image.close()
        raise Refused(_TOO_MANY_PIXELS_MESSAGE, limit=limits.MAX_MEGAPIXELS)
    return image


def _describe(image: Image.Image, primaries: int = 0, curve: int = 0) -> OpenedImage:
    profile = image.info.get("icc_profile")
    curve = 0 if curve in _VIDEO_CURVES else curve
    colours = Colours(profile) if profile else Colours(primaries=primaries, curve=curve)
    return OpenedImage(image, colours, _find_rotation(image))


def _find_rotation(image: Image.Image) -> Image.Transpose | None:
    """Reads the EXIF orientation. Like browsers, it ignores XMP and tolerates broken metadata."""
    exif = Image.Exif()
    try:
        exif.load(image.info.get("exif") or b"")
        return _TO_UPRIGHT.get(exif.get(ExifTags.Base.Orientation, 1))
    except SyntaxError, ValueError, struct.error:
        return None


def _open_jpeg(source: Path) -> Image.Image:
    content = source.read_bytes()
    header = _open(content, "jpeg")
    assert header.fp
    complete_content = truncation.complete_jpeg(
        content,
        pixels_at=header.fp.tell(),
        components=len(header.getbands()),
        is_progressive="progressive" in header.info,
    )
    if complete_content is content:
        return header
    if "progressive" in header.info:
        _check_last_scan(complete_content, header.size)
    return _open(complete_content, "jpeg")


def _check_last_scan(complete_content: bytes, size: tuple[int, int]) -> None:
    """Refuses a progressive JPEG whose last scan is truncated.

    The scan is truncated if inserting extra bytes before the end marker changes the decoded pixels.
    An image above `_MAX_COMPARED_PIXELS` is refused without this test, which would take too much
    memory.
    """
    padded_content = complete_content[:-2] + _PADDING_BYTES + complete_content[-2:]
    if math.prod(size) > _MAX_COMPARED_PIXELS or (
        hash(_open(complete_content, "jpeg").tobytes())
        != hash(_open(padded_content, "jpeg").tobytes())
    ):
        raise Refused(DAMAGED_MESSAGE)


def _open_png(source: Path) -> OpenedImage:
    png = pngs.clean(source.read_bytes())
    image = _open(png.content, "png")
    info, bits = image.info, png.content[24]
    # Pillow scales 16-bit RGB pixels to 8 bits, but not the transparent colour.
    if "transparency" in info and image.mode == "RGB" and bits == 16:
        info["transparency"] = tuple(value >> 8 for value in info["transparency"])
    if png.exif:
        info["exif"] = png.exif  # Pillow finds EXIF only if it precedes the pixel data
    opened_image = _describe(image)
    if len(png.code_points) == 4:
        return opened_image._replace(colours=Colours(None, *png.code_points[:2]))
    if opened_image.colours.profile or "srgb" in info:
        return opened_image
    return opened_image._replace(colours=Colours(gamma=info.get("gamma", 0.0)))


def _from_16_bit_grey(image: Image.Image) -> Image.Image:
    """Scales the values to 8 bits. `convert` alone would clip them to white."""
    grey = image.point(lambda value: value / 257).convert("L")
    if (transparent := grey.info.pop("transparency", None)) is not None:
        alpha = ImageMath.lambda_eval(
            lambda operands: (operands["grey"] != transparent) * 255, grey=image.convert("I")
        )
        grey.putalpha(alpha.convert("L"))
    return grey


def _open_avif(source: Path) -> OpenedImage:
    from PIL import AvifImagePlugin

    if not AvifImagePlugin.SUPPORTED:
        raise Refused(
            gettext_noop("is an AVIF picture, which this site cannot read; send it as JPEG")
        )
    AvifImagePlugin.DEFAULT_MAX_THREADS = limits.DECODER_THREADS
    content = source.read_bytes()
    nclx = _NCLX.search(content, 0, _AVIF_HEADER_BYTES)
    try:
        image = _open(content, "avif")
    except UnidentifiedImageError:
        image = _open(avifs.with_all_sizes(content), "avif")
    return _describe(image, *(nclx[1] + nclx[2] if nclx else ()))


def _register_heif() -> None:
    try:
        from pillow_heif.as_plugin import register_heif_opener
    except ImportError:
        raise Refused(
            gettext_noop("is a HEIC picture, which this site cannot read; send it as JPEG")
        ) from None
    register_heif_opener(thumbnails=False, depth_images=False, aux_images=False)
