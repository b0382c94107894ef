"""Repairs AVIF files whose alpha channel lacks a size, as libavif wrote them until 2020.

Browsers show them. Pillow's decoder is strict, and has no option to accept them.
"""

import struct

from .results import DAMAGED_MESSAGE, Refused

_INDEX_MASK = 0x7F  # the highest bit marks an essential property


def with_all_sizes(content: bytes) -> bytes:
    """Gives a width and height (`ispe`) to each image item that lacks them, by pointing its `pixi`
    reference at the file's first `ispe`.

    `pixi` is the bit depth, which the decoder also finds in the stream. No box grows, so all
    offsets stay right.
    """
    names = _list_properties(content)
    start = content.index(b"ipma") + 4
    if b"ispe" not in names or content[start : start + 4] != bytes(4):
        raise Refused(DAMAGED_MESSAGE)
    patched_content = bytearray(content)
    position = start + 8
    for _ in range(min(int.from_bytes(content[start + 4 : position]), 100)):
        first = position + 3
        position = first + content[position + 2]
        offsets = {
            names[(content[offset] & _INDEX_MASK) - 1]: offset for offset in range(first, position)
        }
        if b"ispe" not in offsets and b"pixi" in offsets:
            patched_content[offsets[b"pixi"]] = names.index(b"ispe") + 1
    return bytes(patched_content)


def _list_properties(content: bytes) -> list[bytes]:
    position = content.index(b"ipco") + 4
    end = position - 8 + int.from_bytes(content[position - 8 : position - 4])
    names: list[bytes] = []
    while position < end and len(names) < _INDEX_MASK:
        length, name = struct.unpack_from(">I4s", content, position)
        names.append(name)
        position += length
    return names
