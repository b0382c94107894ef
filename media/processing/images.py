"""Still images: upright, in sRGB, scaled down, and encoded again from their pixels alone."""

import io
import math
import struct
import warnings
from contextlib import suppress
from pathlib import Path

import blurhash
from PIL import ExifTags, Image, ImageCms, ImageFile, ImageOps

from common import media_limits as limits

from .results import DAMAGED, Crop, Processed, Refused

Size = tuple[int, int]

QUALITY = 85
_BLURHASH_SIDE = 24  # its encoder is pure Python
_JPEG_END = b"\xff\xd9"
_SRGB = ImageCms.createProfile("sRGB")
_TOO_MANY_PIXELS = f"is too large: a picture may have {limits.MAX_MEGAPIXELS} megapixels at most"

# By EXIF orientation.
_TO_UPRIGHT = {
    2: Image.Transpose.FLIP_LEFT_RIGHT,
    3: Image.Transpose.ROTATE_180,
    4: Image.Transpose.FLIP_TOP_BOTTOM,
    5: Image.Transpose.TRANSPOSE,
    6: Image.Transpose.ROTATE_270,
    7: Image.Transpose.TRANSVERSE,
    8: Image.Transpose.ROTATE_90,
}


def convert(
    source: Path, format: str, folder: Path, profile_size: Size | None, crop: Crop | None
) -> Processed:
    if format in ("png", "jpeg"):
        _check_end(source, format)

    # Each step replaces `image`, which frees up to 256 MB.
    image: Image.Image = _open(source, format)
    size = fitted(image.size, limits.IMAGE_SIDE)
    if format == "jpeg":
        image.draft(None, size)  # decodes at a fraction of the size
    image.load()
    turn, colour_profile = _turn(image), image.info.get("icc_profile")

    image = _in_plain_mode(image)
    if image.size != size:
        image = image.resize(size, Image.Resampling.LANCZOS)
    if turn is not None:
        image = image.transpose(turn)
    if profile_size:
        image = _cropped(image, profile_size, crop or (0, 0, 1, 1))
    image = _in_srgb(image, colour_profile)
    return write(image, folder, is_drawing=format in ("png", "gif"))


def write(image: Image.Image, folder: Path, *, is_drawing: bool) -> Processed:
    """Save an RGB or RGBA image and its preview."""
    small = image.resize(fitted(image.size, limits.PREVIEW_SIDE), reducing_gap=2)
    return Processed(
        kind="image",
        file=save(image, folder / "file", is_drawing=is_drawing),
        preview=save(small, folder / "preview", is_drawing=is_drawing),
        width=image.width,
        height=image.height,
        blurhash=blurhash_of(small),
    )


def save(image: Image.Image, stem: Path, *, is_drawing: bool = False) -> Path:
    """A drawing keeps its colours at full resolution, or coloured text would blur."""
    image.info = {}  # Pillow would copy a comment from here
    if image.mode == "RGBA":
        path = stem.with_suffix(".webp")
        image.save(path, quality=QUALITY, method=2)
    else:
        path = stem.with_suffix(".jpg")
        image.save(path, quality=QUALITY, subsampling="4:4:4" if is_drawing else "4:2:0")
    return path


def blurhash_of(image: Image.Image) -> str:
    tiny = image.resize((_BLURHASH_SIDE, _BLURHASH_SIDE), Image.Resampling.BOX).convert("RGBA")
    tiny = Image.alpha_composite(Image.new("RGBA", tiny.size, "white"), tiny)
    rows = [[tiny.getpixel((x, y)) for x in range(tiny.width)] for y in range(tiny.height)]
    return str(blurhash.encode(rows, 4, 3))


def fitted(size: Size, longest_side: int) -> Size:
    scale = min(1, longest_side / max(size))
    return max(1, round(size[0] * scale)), max(1, round(size[1] * scale))


def is_animated_gif(source: Path) -> bool:
    with _open(source, "gif") as image:
        return bool(getattr(image, "is_animated", False))


def _open(source: Path, format: str) -> ImageFile.ImageFile:
    """Reads the header alone."""
    if format == "heif":
        _register_heif()
    elif format == "avif":
        from PIL import AvifImagePlugin

        if not AvifImagePlugin.SUPPORTED:
            raise Refused("is an AVIF picture, which this site cannot read; send it as JPEG")
        AvifImagePlugin.DEFAULT_MAX_THREADS = limits.DECODER_THREADS
    try:
        with warnings.catch_warnings(action="error", category=Image.DecompressionBombWarning):
            image = Image.open(source, formats=[format])
    except (Image.DecompressionBombError, Image.DecompressionBombWarning):
        raise Refused(_TOO_MANY_PIXELS) from None
    if math.prod(image.size) // 1_000_000 > limits.MAX_MEGAPIXELS:
        image.close()
        raise Refused(_TOO_MANY_PIXELS)
    return image


def _check_end(source: Path, format: str) -> None:
    """Decoding would take hundreds of megabytes to notice that a large picture ends early."""
    with _open(source, format) as image:
        if image.info.get("progressive") and image.fp and _JPEG_END not in image.fp.read():
            raise Refused(DAMAGED)
        image.verify()


def _register_heif() -> None:
    try:
        from pillow_heif.as_plugin import register_heif_opener
    except ImportError:
        raise Refused("is a HEIC picture, which this site cannot read; send it as JPEG") from None
    register_heif_opener(thumbnails=False, depth_images=False, aux_images=False)


def _turn(image: Image.Image) -> Image.Transpose | None:
    """Unlike `ImageOps.exif_transpose`, this accepts a good picture with broken metadata."""
    try:
        return _TO_UPRIGHT.get(image.getexif().get(ExifTags.Base.Orientation, 1))
    except (SyntaxError, ValueError, struct.error):
        return None


def _in_plain_mode(image: Image.Image) -> Image.Image:
    """8 bits a channel, no palette, and an alpha channel only if a pixel uses it."""
    if image.mode.startswith("I"):  # 16-bit grey, which `convert` alone would clip to white
        image = image.point(lambda value: value / 257).convert("L")
        image.info.pop("transparency", None)
    if image.has_transparency_data:
        image = image if image.mode == "RGBA" else image.convert("RGBA")
        if image.getchannel("A").getextrema() != (255, 255):
            return image
    return image if image.mode in ("RGB", "L", "CMYK") else image.convert("RGB")


def _in_srgb(image: Image.Image, colour_profile: bytes | None) -> Image.Image:
    mode = "RGBA" if image.mode == "RGBA" else "RGB"
    if colour_profile:
        with suppress(ImageCms.PyCMSError):  # browsers ignore a broken profile, too
            profile = io.BytesIO(colour_profile)
            image = ImageCms.buildTransform(profile, _SRGB, image.mode, mode).apply(image)
    if mode == "RGBA":
        return image.convert("RGBa").convert("RGBA")  # erased pixels may still hold their colours
    return image if image.mode == mode else image.convert(mode)


def _cropped(image: Image.Image, size: Size, crop: Crop) -> Image.Image:
    """The largest middle part of `crop` that has the shape of `size`."""
    left, top, width, height = crop
    left, right = _pixel_range(left, width, image.width)
    top, bottom = _pixel_range(top, height, image.height)
    image = image.crop((left, top, right, bottom))
    longest_side = min(image.width, image.height * size[0] // size[1])
    return ImageOps.fit(image, fitted(size, longest_side), Image.Resampling.LANCZOS)


def _pixel_range(start: float, length: float, pixels: int) -> tuple[int, int]:
    """Inside the image, and never empty."""
    first = min(max(round(start * pixels), 0), pixels - 1)
    return first, min(max(round((start + length) * pixels), first + 1), pixels)
