"""Uploads for tests: through the API, or as rows that need no decoding."""

from datetime import timedelta
from io import BytesIO
from typing import Any

from django.core.files.uploadedfile import SimpleUploadedFile
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart
from django.utils import timezone
from PIL import Image
from rest_framework.test import APIClient

from common.ids import new_id
from common.limits import media as limits
from media import files
from media.models import Media, State
from media.services import claims, encoding, pruning
from tests.support.samples.documents import PDF


def tiny_image(*colours: str) -> bytes:
    """Returns a JPEG, or with several colours an animated GIF."""
    first, *rest = (Image.new("RGB", (48, 32), colour) for colour in colours or ["teal"])
    content = BytesIO()
    if rest:
        first.save(content, "GIF", save_all=True, append_images=rest, duration=100)
    else:
        first.save(content, "JPEG")
    return content.getvalue()


def send_file(client: APIClient, content: bytes | None = None, key: str = "", **fields: str) -> Any:
    file = SimpleUploadedFile("photo", tiny_image() if content is None else content)
    body = encode_multipart(BOUNDARY, {"file": file, **fields})
    headers = {"Idempotency-Key": key} if key else {}
    return client.generic("POST", "/media", body, MULTIPART_CONTENT, headers=headers)


def make_image(user_id: int, **values: Any) -> Media:
    """Creates an unused image that is ready."""
    id, content = new_id(), tiny_image()
    return Media.objects.create(
        id=id,
        user_id=user_id,
        width=48,
        height=32,
        file_key=files.save(files.new_key(id, ".jpg"), BytesIO(content)),
        preview_key=files.save(files.new_key(id, ".jpg"), BytesIO(content)),
        file_bytes=len(content),
        preview_bytes=len(content),
        unused_since=timezone.now(),
        **{"purpose": "tweet", "state": State.READY, "kind": "image", **values},
    )


def make_document(user_id: int, name: str = "Minutes.pdf", content: bytes = PDF) -> Media:
    """Creates an unused document."""
    id = new_id()
    return Media.objects.create(
        id=id,
        user_id=user_id,
        name=name,
        file_key=files.save(files.new_key(id, ".pdf"), BytesIO(content)),
        file_bytes=len(content),
        unused_since=timezone.now(),
        purpose="tweet",
        state=State.READY,
        kind="file",
    )


def encode_waiting() -> None:
    while waiting := encoding.take_next():
        encoding.encode(waiting)


def post_image(client: APIClient, image: Media, **fields: str) -> dict[str, Any]:
    response = client.post("/tweet", {"content": "look", "media_ids": [str(image.id)], **fields})
    assert response.status_code == 200, response.content
    return response.json()["tweet"]


def loads(url: str) -> bool:
    """Returns whether an anonymous client can load the file at this URL."""
    status = APIClient().head(url).status_code
    assert status in (200, 404)
    return status == 200


def stored_keys() -> set[str]:
    return {*files.iter_keys("files"), *files.iter_keys("uploads")}


def pass_a_day() -> None:
    then = timezone.now() - timedelta(hours=limits.UNUSED_HOURS, seconds=1)
    Media.objects.exclude(unused_since=None).update(unused_since=then)
    Media.objects.exclude(claimed_at=None).update(claimed_at=then)


def prune() -> None:
    claims.confirm_claims()
    pruning.prune_media()
    pruning.prune_media()
