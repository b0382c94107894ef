"""Computes a tweet's values for the search operator `has:`, for events and the search index."""

from collections.abc import Iterable

from grpc_services.clients.media import Attachment


def list_parts(*, has_link: bool, media: Iterable[Attachment], has_poll: bool) -> tuple[str, ...]:
    """Returns the `has:` values that match a tweet. A GIF counts as a video."""
    is_image = {attachment.kind == "image" for attachment in media}
    parts = {
        "link": has_link,
        "media": is_image,
        "image": True in is_image,
        "video": False in is_image,
        "poll": has_poll,
    }
    return tuple(name for name, is_present in parts.items() if is_present)
