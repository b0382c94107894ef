"""Attachments. Apps know no documents, so a status names them in its text."""

from collections.abc import Iterable
from typing import Literal, NotRequired, TypedDict

from common.errors import no_such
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


class Length(TypedDict):
    duration: float


class SoundMeta(TypedDict):
    original: Length


class MediaAttachment(TypedDict):
    id: str
    type: Literal["image", "gifv", "video", "audio"]
    url: str | None  # null until a video is ready
    preview_url: str | None
    remote_url: None
    preview_remote_url: None
    text_url: None
    meta: Meta | SoundMeta
    description: str | None
    blurhash: str | None


def serialize_attachments(media: Iterable[Attachment], site: str) -> list[MediaAttachment]:
    return [serialize_attachment(item, site) for item in media if item["kind"] != "file"]


def list_document_names(media: Iterable[Attachment]) -> list[str]:
    return [item["name"] for item in media if item["kind"] == "file"]


def serialize_attachment(media: Attachment | Upload, site: str) -> MediaAttachment:
    kind = media["kind"]
    if kind == "file":
        raise no_such("upload")
    preview_url = None if kind == "audio" else media["preview_url"]
    return {
        "id": media["id"],
        "type": "gifv" if kind == "gif" else kind,
        "url": media["url"] and site + media["url"],
        "preview_url": preview_url and site + preview_url,
        "remote_url": None,
        "preview_remote_url": None,
        "text_url": None,
        "meta": _serialize_meta(media),
        "description": media["alt"] or None,
        "blurhash": media["blurhash"] or None,
    }


def _serialize_meta(media: Attachment | Upload) -> Meta | SoundMeta:
    if media["kind"] == "audio":
        return {"original": {"duration": media["duration"] or 0.0}}
    width, height = media["width"] or 1, media["height"] or 1
    # A preview's size is not stored. Every preview has this shape, and at least this size.
    scale = min(1, SMALL_PREVIEW_SIDE / max(width, height))
    original = _serialize_size(width, height)
    if media["duration"] is not None:
        original["duration"] = media["duration"]
    small = _serialize_size(round(width * scale) or 1, round(height * scale) or 1)
    return {"original": original, "small": small, "focus": media["focus"]}


def _serialize_size(width: int, height: int) -> Size:
    return {"width": width, "height": height, "size": f"{width}x{height}", "aspect": width / height}
