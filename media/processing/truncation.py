"""Detects truncated files without decoding them. A missing end marker alone is tolerated."""

import mmap
import os
import re
from pathlib import Path

from common.limits import media as limits

from .results import DAMAGED_MESSAGE, Refused

_JPEG_END = b"\xff\xd9"
_JPEG_SCAN = re.compile(rb"\xff\xda\0[\x08\x0a\x0c\x0e]([\1-\4])(?=(.{5,11}))", re.DOTALL)
# The decoder reads this far beyond the last pixel.
_JPEG_LOOKAHEAD = bytes(8)

_GIF_EXTENSION, _GIF_FRAME = 0x21, 0x2C
_GIF_TIMING = b"\x21\xf9\x04"


def complete_jpeg(
    content: bytes, *, pixels_at: int, components: int, is_progressive: bool
) -> bytes:
    """Adds the bytes that the decoder needs in place of a missing end marker.

    The decoder notices a baseline file that ends early. For a progressive file, the decoder would
    need hundreds of megabytes to find out, so this function refuses such a file unless the last
    scan of each component has begun.
    """
    if content.rfind(_JPEG_END) >= pixels_at:
        return content
    if not is_progressive:
        return content + _JPEG_LOOKAHEAD
    finished_components: set[int] = set()
    for scan in _JPEG_SCAN.finditer(content, pixels_at):
        count, fields = scan[1][0], scan[2]
        last_coefficient, precision = fields[2 * count + 1 : 2 * count + 3]
        if last_coefficient == 63 and precision & 0xF == 0:
            finished_components.update(fields[: 2 * count : 2])
    if len(finished_components) < components:
        raise Refused(DAMAGED_MESSAGE)
    return content + _JPEG_END


def read_gif_frames(source: Path) -> list[int]:
    """Returns each frame's stated duration in milliseconds. Stops if there are too many frames."""
    with source.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as content:
        try:
            return _read_gif(content)
        except IndexError:
            raise Refused(DAMAGED_MESSAGE) from None


def _read_gif(content: mmap.mmap) -> list[int]:
    frames: list[int] = []
    milliseconds = 0
    position = 13 + _palette_bytes(content[10])
    while position < len(content) and len(frames) <= limits.MAX_FRAMES:
        block = content[position]
        if block == _GIF_EXTENSION:
            if content[position : position + 3] == _GIF_TIMING:
                milliseconds = 10 * int.from_bytes(content[position + 4 : position + 6], "little")
            position += 2
        elif block == _GIF_FRAME:
            position += 11 + _palette_bytes(content[position + 9])
        elif content[position : position + 2] in (b"\0!", b"\0,"):  # an extra terminator
            position += 1
            continue
        else:
            break
        while length := content[position]:
            position += 1 + length
        position += 1
        if block == _GIF_FRAME:
            frames.append(milliseconds)
            milliseconds = 0
    return frames


def _palette_bytes(flags: int) -> int:
    return 6 << (flags & 7) if flags & 0x80 else 0


def has_all_boxes(source: Path) -> bool:
    """Returns whether an MP4 has one index for all its frames, and the data that it points to."""
    names: list[bytes] = []
    with source.open("rb") as file:
        size, position = file.seek(0, os.SEEK_END), 0
        while position + 8 <= size and len(names) < 100:
            file.seek(position)
            header = file.read(16)
            length = int.from_bytes(header[:4])
            length = int.from_bytes(header[8:]) if length == 1 else length
            if length < 8 or position + length > size:
                break
            names.append(header[4:8])
            position += length
    return position == size and {b"moov", b"mdat"} <= set(names) and b"moof" not in names
