"""Computes a tweet's values for the search operator `has:`, for events and the search index."""

from collections.abc import Iterable

from grpc_services.clients.media import Attachment


def list_parts(*, has_link: bool, media: Iterable[Attachment], has_poll: bool) -> tuple[str, ...]:
    """Returns the `has:` values that match a tweet. A GIF counts as a video."""
    kinds = {attachment.kind for attachment in media}
    parts = {
        "link": has_link,
        "media": kinds,
        "image": "image" in kinds,
        "video": kinds & {"video", "gif"},
        "audio": "audio" in kinds,
        "file": "file" in kinds,
        "poll": has_poll,
    }
    return tuple(name for name, is_present in parts.items() if is_present)
