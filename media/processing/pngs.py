"""Reads a PNG as browsers do: its pixel data must be intact, but other chunks may be damaged."""

import struct
import zlib
from collections.abc import Iterator
from typing import NamedTuple

from .results import DAMAGED_MESSAGE, Refused

SIGNATURE = b"\x89PNG\r\n\x1a\n"
HEADER_END = 33  # the offset after the chunk IHDR

_PIXEL_CHUNKS = (b"IHDR", b"PLTE", b"IDAT", b"fcTL", b"fdAT")
_APPEARANCE_CHUNKS = (b"acTL", b"tRNS", b"cICP", b"iCCP", b"sRGB", b"gAMA", b"eXIf")
_MAX_CHUNKS = 200_000  # 20 MB in chunks of 100 bytes


class Png(NamedTuple):
    content: bytes  # a valid file, without texts and other metadata
    code_points: bytes  # the chunk cICP, which Pillow does not read
    exif: bytes


def clean(content: bytes) -> Png:
    chunks = [memoryview(SIGNATURE)]
    # Pillow raises an error for a shorter chunk. The colour type decides the length of tRNS.
    min_lengths = {
        b"gAMA": 4,
        b"sRGB": 1,
        b"acTL": 8,
        b"tRNS": {b"\0": 2, b"\2": 6}.get(content[25:26], 0),
    }
    chunk_data, frames = {}, 0
    for name, chunk in _read_chunks(memoryview(content)):
        if len(chunk) - 12 < min_lengths.get(name, 0):
            continue
        chunks.append(chunk)
        frames += name == b"fcTL"
        if name in _APPEARANCE_CHUNKS:
            chunk_data[name] = bytes(chunk[8:-4])
    if frames < int.from_bytes(chunk_data.get(b"acTL", b"")[:4]):
        raise Refused(DAMAGED_MESSAGE)
    clean_content = b"".join([*chunks, pack(b"IEND", b"")])
    return Png(clean_content, chunk_data.get(b"cICP", b""), chunk_data.get(b"eXIf", b""))


def pack(name: bytes, data: bytes) -> bytes:
    return struct.pack(">I", len(data)) + name + data + struct.pack(">I", zlib.crc32(name + data))


def _read_chunks(content: memoryview) -> Iterator[tuple[bytes, memoryview]]:
    """Yields each chunk that matters, with its length and its checksum."""
    start = len(SIGNATURE)
    for _ in range(_MAX_CHUNKS):
        name = bytes(content[start + 4 : start + 8])
        if name == b"IEND" or len(name) < 4:
            return
        end = start + 12 + int.from_bytes(content[start : start + 4])
        chunk, start = content[start:end], end
        if name in _PIXEL_CHUNKS + _APPEARANCE_CHUNKS:
            if end <= len(content) and zlib.crc32(chunk[4:-4]) == int.from_bytes(chunk[-4:]):
                yield name, chunk
            elif name in _PIXEL_CHUNKS:
                raise Refused(DAMAGED_MESSAGE)
    raise Refused(DAMAGED_MESSAGE)
