"""Detects a file's format from its first bytes. Only that format's decoder may read the file."""

import re
from pathlib import Path

from .results import UNKNOWN_TYPE_MESSAGE, Refused, gettext_noop

VIDEO_FORMATS = ("mov", "matroska")  # FFmpeg's names; they include MP4 and WebM

# The first match wins. AVIF, HEIC and MP4 share a container and differ in its "brands".
_SIGNATURES = {
    "jpeg": rb"\xff\xd8\xff",
    "png": rb"\x89PNG\r\n",
    "gif": rb"GIF8[79]a",
    "webp": rb"RIFF....WEBP",
    "bmp": rb"BM....\0\0\0\0",
    "avif": rb"....ftyp(....)*avi[fs]",
    "heif": rb"....ftyp(hei[cxms]|hev[cxms]|m[is]f1)",
    "mov": rb"....ftyp|\0...(moov|wide|free)|....mdat",
    "matroska": rb"\x1a\x45\xdf\xa3",
}
_NO_IMAGE_MESSAGE = gettext_noop("must be a picture (JPEG, PNG, GIF, WebP, AVIF, HEIC, BMP)")


def detect(source: Path, *, takes_videos: bool = True) -> str:
    if format := find(source):
        return format
    raise Refused(UNKNOWN_TYPE_MESSAGE if takes_videos else _NO_IMAGE_MESSAGE)


def find(source: Path) -> str | None:
    """Returns the format of an image or video, and None for any other file that is not empty."""
    with source.open("rb") as file:
        start = file.read(40)
    if not start:
        raise Refused(gettext_noop("is empty"))
    for name, signature in _SIGNATURES.items():
        if re.match(signature, start, re.DOTALL):
            return name
    return None
