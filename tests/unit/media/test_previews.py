"""Previews are sharp on dense screens, and light enough for a feed."""

from io import BytesIO

import pytest
from PIL import Image
from rest_framework.test import APIClient

from mastodon_api.entities.media import serialize_attachment
from media.models import Media
from media.selectors import attachment_of
from media.services.remaking import has_full_size_preview
from tests.support.features.uploads import send_file


def upload_detailed(client: APIClient, size: tuple[int, int]) -> tuple[bytes, bytes]:
    """Uploads an image that compresses as badly as foliage. Returns its file and its preview."""
    photo = BytesIO()
    Image.effect_noise((480, 640), 30).resize(size).convert("RGB").save(photo, "JPEG")
    media = send_file(client, photo.getvalue()).json()["media"]
    return client.get(media["url"]).getvalue(), client.get(media["preview_url"]).getvalue()


def test_ten_sharp_previews_of_detailed_photos_fit_into_two_megabytes(author: APIClient) -> None:
    _, preview = upload_detailed(author, (3024, 4032))

    assert Image.open(BytesIO(preview)).size == (960, 1280)
    assert 10 * len(preview) <= 2_000_000


def test_a_preview_that_may_replace_its_file_has_the_same_quality(author: APIClient) -> None:
    file, preview = upload_detailed(author, (640, 640))

    assert has_full_size_preview(Media.objects.get())
    assert preview == file


@pytest.mark.parametrize("side", [641, 1280])
def test_an_upload_of_an_older_release_keeps_its_small_preview(side: int) -> None:
    media = Media(id=1, kind="image", width=side, height=side)

    meta = serialize_attachment(attachment_of(media).serialize(), "")["meta"]

    assert meta["small"]["size"] == "640x640"
    assert not has_full_size_preview(media)
