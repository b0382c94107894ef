"""Signatures only. Each answers `{"media": {…Attachment.show(), "state", "error"}}`.

Until the state is `ready`, `url` and `preview_url` are null.
"""

from typing import Any

from operations.declaring import Json, Person, operation


@operation("POST /media", scope="write")
def upload(
    person: Person,
    file: Any,
    alt: str = "",
    purpose: str = "tweet",
    crop: str | None = None,
    idempotency_key: str | None = None,
) -> Json:
    """Upload a picture or a video."""
    raise NotImplementedError


@operation("GET /media/{media_id}", scope="read")
def get_media(person: Person, media_id: str) -> Json:
    """One's own upload."""
    raise NotImplementedError


@operation("PATCH /media/{media_id}", scope="write")
def update_media(
    person: Person, media_id: str, alt: str | None = None, focus: dict[str, float] | None = None
) -> Json:
    """Describe an upload."""
    raise NotImplementedError
