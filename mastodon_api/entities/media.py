"""Attachments."""

from typing import Literal, NotRequired, TypedDict

from common.limits.media import SMALL_PREVIEW_SIDE
from operations.json_types import Attachment, Upload


class Size(TypedDict):
    width: int
    height: int
    size: str
    aspect: float
    duration: NotRequired[float]


class Focus(TypedDict):
    x: float
    y: float


class Meta(TypedDict):
    original: Size
    small: Size
    focus: Focus


class MediaAttachment(TypedDict):
    id: str
    type: Literal["image", "gifv", "video"]
    url: str | None  # null until a video is ready
    preview_url: str | None
    remote_url: None
    preview_remote_url: None
    text_url: None
    meta: Meta
    description: str | None
    blurhash: str | None


def serialize_attachment(media: Attachment | Upload, site: str) -> MediaAttachment:
    width, height = media["width"] or 1, media["height"] or 1
    # A preview's size is not stored. Every preview has this shape, and at least this size.
    scale = min(1, SMALL_PREVIEW_SIDE / max(width, height))
    original = _serialize_size(width, height)
    if media["duration"] is not None:
        original["duration"] = media["duration"]
    small = _serialize_size(round(width * scale) or 1, round(height * scale) or 1)
    return {
        "id": media["id"],
        "type": "gifv" if media["kind"] == "gif" else media["kind"],
        "url": media["url"] and site + media["url"],
        "preview_url": media["preview_url"] and site + media["preview_url"],
        "remote_url": None,
        "preview_remote_url": None,
        "text_url": None,
        "meta": {"original": original, "small": small, "focus": media["focus"]},
        "description": media["alt"] or None,
        "blurhash": media["blurhash"] or None,
    }


def _serialize_size(width: int, height: int) -> Size:
    return {"width": width, "height": height, "size": f"{width}x{height}", "aspect": width / height}
