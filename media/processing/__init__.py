"""Turns an upload into files that are safe to serve. Nothing here uses Django.

Only child processes import the decoders (`child.py`), so a bad file cannot crash a server.
"""

from .pool import (
    encode_video,
    make_preview,
    process,
    read_oembed,
    read_page,
    render_logo,
    stop_idle_decoders,
)
from .results import CONTENT_TYPES, Busy, Crop, Interrupted, Page, Pending, Processed, Refused

__all__ = [
    "CONTENT_TYPES",
    "Busy",
    "Crop",
    "Interrupted",
    "Page",
    "Pending",
    "Processed",
    "Refused",
    "encode_video",
    "make_preview",
    "process",
    "read_oembed",
    "read_page",
    "render_logo",
    "stop_idle_decoders",
]
