"""Converts an image to sRGB, by its ICC profile, its code points (ITU-T H.273) or its gamma.

Little CMS converts profiles and curves. FFmpeg converts primaries, and maps HDR to the range of an
ordinary screen. Without PyAV, primaries and HDR are not converted.
"""

import io
import struct
from contextlib import suppress
from functools import cache
from importlib.util import find_spec
from itertools import product
from typing import NamedTuple

from PIL import Image, ImageCms, ImageFilter

from . import pngs

# Primaries by their code points: BT.470 (two), SMPTE 170M and 240M, film, BT.2020, P3 (two), EBU.
_OTHER_PRIMARIES = (4, 5, 6, 7, 8, 9, 11, 12, 22)
_PQ = 16  # the curve of most HDR images
# The exponents by which browsers show the other curves that differ from sRGB's. HLG (18), the other
# HDR curve, is made to look right on an ordinary screen, too.
_EXPONENTS = {1: 2.4, 4: 2.2, 5: 2.8, 6: 2.4, 8: 1.0, 14: 2.4, 15: 2.4, 17: 2.6, 18: 2.8}
# Browsers treat a PNG's gamma within this range as sRGB.
_USUAL_GAMMA = (0.432, 0.477)

_SRGB = ImageCms.createProfile("sRGB")
_GRID_SIZE = 52  # points per channel in a lookup table: every fifth value
# These chunks declare PQ, and a mastering display of 500 nits. With that peak, the result is as
# bright as in Chromium.
_PQ_TAGS = pngs.pack(b"cICP", bytes([9, _PQ, 0, 1])) + pngs.pack(
    b"mDCV", struct.pack(">8H2I", 35400, 14600, 8500, 39850, 6550, 2300, 15635, 16450, 5_000_000, 1)
)


class Colours(NamedTuple):
    """A file's colour metadata. Without any, its colours are sRGB."""

    profile: bytes | None = None
    primaries: int = 0
    curve: int = 0
    gamma: float = 0.0


def in_srgb(image: Image.Image, colours: Colours) -> Image.Image:
    """Returns an RGB or RGBA image."""
    mode = "RGBA" if image.mode == "RGBA" else "RGB"
    if colours.profile:
        with suppress(ImageCms.PyCMSError):  # browsers ignore a broken profile, too
            image = _apply_profile(image, colours.profile, mode)
    image = image if image.mode == mode else image.convert(mode)
    if exponent := _find_exponent(colours):
        image = _apply_profile(image, _profile_with(exponent), mode)
    if colours.curve == _PQ and find_spec("av"):
        image = image.filter(_map_tones())
    if colours.primaries in _OTHER_PRIMARIES and find_spec("av"):
        image = image.filter(_map_primaries(colours.primaries))
    return image


def _apply_profile(image: Image.Image, profile: bytes, mode: str) -> Image.Image:
    return ImageCms.buildTransform(io.BytesIO(profile), _SRGB, image.mode, mode).apply(image)


def _find_exponent(colours: Colours) -> float | None:
    if colours.gamma > 0.01 and not _USUAL_GAMMA[0] < colours.gamma < _USUAL_GAMMA[1]:
        return 1 / colours.gamma
    return _EXPONENTS.get(colours.curve)


def _profile_with(exponent: float) -> bytes:
    """Returns sRGB's profile with a plain power curve, which its three channels share."""
    profile = bytearray(ImageCms.ImageCmsProfile(_SRGB).tobytes())
    (offset,) = struct.unpack_from(">I", profile, profile.index(b"rTRC") + 4)
    struct.pack_into(">4s4xH2xi", profile, offset, b"para", 0, round(exponent * 65536))
    return bytes(profile)


@cache
def _map_primaries(primaries: int) -> ImageFilter.Color3DLUT:
    """Returns a lookup table that converts these primaries to sRGB.

    The range `tv` has room for colours outside sRGB, which the last step then clips.
    """
    return _build_lookup_table(
        b"",
        "scale=out_color_matrix=bt709:out_range=pc",
        "format=yuv444p12",
        f"colorspace=iprimaries={primaries}:itrc=srgb:all=bt709:trc=srgb:range=tv",
    )


@cache
def _map_tones() -> ImageFilter.Color3DLUT:
    """Returns a lookup table that tone-maps HDR and keeps the primaries.

    FFmpeg's intent `perceptual` would take twenty times as long.
    """
    return _build_lookup_table(
        _PQ_TAGS, "scale=out_primaries=bt2020:out_transfer=iec61966-2-1:intent=saturation"
    )


def _build_lookup_table(tags: bytes, *filters: str) -> ImageFilter.Color3DLUT:
    """Sends a grid of all colours through FFmpeg's filters, as a PNG with the chunks `tags`."""
    from . import filtering

    steps = range(0, 256, 255 // (_GRID_SIZE - 1))
    values = bytes(value for colour in product(steps, repeat=3) for value in reversed(colour))
    grid = io.BytesIO()
    Image.frombytes("RGB", (_GRID_SIZE * _GRID_SIZE, _GRID_SIZE), values).save(
        grid, "PNG", compress_level=0
    )
    png = grid.getvalue()
    mapped_grid = filtering.filter_png(
        png[: pngs.HEADER_END] + tags + png[pngs.HEADER_END :], filters
    )
    return ImageFilter.Color3DLUT(_GRID_SIZE, [value / 255 for value in mapped_grid.tobytes()])
