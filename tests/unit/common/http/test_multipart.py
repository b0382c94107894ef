"""Forms with files, and their way into the storage."""

from io import BytesIO
from pathlib import Path

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.http import HttpRequest
from django.test import RequestFactory
from pytest_django import Settings

from common.errors import Invalid, Malformed, TooMany, Unauthenticated, Unavailable
from common.http import multipart
from common.http.multipart import IS_UPLOAD, receive_multipart
from common.limits import media
from common.storage import uploads
from tests.support.visitors.uploading import AFTER_FILE, BEFORE_FILE, CONTENT_TYPE

BODY = BEFORE_FILE + bytes(100_000) + AFTER_FILE


def arriving(received: bytes, path: str = "/media") -> HttpRequest:
    environ = {IS_UPLOAD: True, "wsgi.input": BytesIO(received)}
    return RequestFactory().generic("POST", path, BODY, CONTENT_TYPE, **environ)


def test_half_a_body_is_no_form_without_a_file() -> None:
    with (
        pytest.raises(Malformed, match="interrupted"),
        receive_multipart(arriving(BODY[:70_000]), 1),
    ):
        pass


def test_an_upload_must_keep_up_its_pace(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(media, "UPLOAD_GRACE_SECONDS", -60)

    with pytest.raises(Malformed, match="too slow"), receive_multipart(arriving(BODY), 1):
        pass


def test_nothing_reads_a_refused_body_later() -> None:
    request = arriving(BODY)
    with pytest.raises(Unauthenticated), receive_multipart(request, None):
        pass

    assert not request.POST
    assert not request.FILES
    assert request.META["wsgi.input"].tell() == 0


def test_a_file_that_its_service_refuses_is_deleted() -> None:
    with pytest.raises(Invalid), uploads.stored(ContentFile(b"text")) as key:
        raise Invalid("no picture")

    assert not default_storage.exists(key)


def test_a_broken_storage_is_an_outage(settings: Settings, tmp_path: Path) -> None:
    settings.MEDIA_ROOT = settings.ARRIVING_UPLOADS_DIR = tmp_path / "no folder"
    settings.MEDIA_ROOT.touch()

    with pytest.raises(Unavailable), uploads.stored(ContentFile(b"text")):
        pass
    with pytest.raises(Unavailable), receive_multipart(arriving(BODY), 1):
        pass


def test_only_imports_take_more_than_a_video() -> None:
    for path in ("/media", "/compose"):
        assert multipart.find_max_bytes(path) == multipart.MAX_BYTES
    for path in ("/users/me/import", "/settings/data/import"):
        assert multipart.find_max_bytes(path) > media.MAX_ARCHIVE_BYTES


def test_an_archive_arrives_alone_and_needs_room(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(multipart, "MAX_BYTES", 1000)
    first, second, third = (arriving(BODY, "/users/me/import") for _ in range(3))
    monkeypatch.setattr(uploads, "_SPARE_BYTES", 0)
    with receive_multipart(first, 1), pytest.raises(TooMany), receive_multipart(second, 1):
        pass
    assert first.FILES["file"].size == 100_000
    first.close()

    monkeypatch.setattr(uploads, "_SPARE_BYTES", 2**60)
    with pytest.raises(Invalid, match="free space"), receive_multipart(third, 1):
        pass


@pytest.mark.parametrize("has_length", [True, False])
def test_arriving_uploads_have_a_total_size(
    monkeypatch: pytest.MonkeyPatch, has_length: bool
) -> None:
    monkeypatch.setattr(media, "MAX_ARRIVING_BYTES", 2 * len(BODY) - 1)
    first, second, third = (arriving(BODY) for _ in range(3))
    if not has_length:
        for request in (first, second, third):
            request.META[multipart.LENGTH_IS_UNKNOWN] = True

    with receive_multipart(first, 1), pytest.raises(TooMany), receive_multipart(second, 2):
        pass
    with receive_multipart(third, 2):
        assert third.FILES["file"].size == 100_000
    first.close()
    third.close()
