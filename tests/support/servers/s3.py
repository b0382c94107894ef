"""Fixtures that store files in a bucket on moto's mock S3 server."""

from collections.abc import Iterator
from typing import Any
from uuid import uuid4

import pytest
from django.core.files.storage import default_storage

from tests.support.settings import read_settings


@pytest.fixture(scope="session")
def s3_endpoint() -> Iterator[str]:
    from moto.server import ThreadedMotoServer  # its import takes a second

    server = ThreadedMotoServer("127.0.0.1", 0, verbose=False)
    server.start()
    yield f"http://127.0.0.1:{server.get_host_and_port()[1]}"
    server.stop()


@pytest.fixture
def s3(s3_endpoint: str, settings: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AWS_EC2_METADATA_DISABLED", "true")
    environment = {
        "S3_BUCKET": f"test-{uuid4().hex}",
        "S3_ENDPOINT_URL": s3_endpoint,
        "S3_REGION": "us-east-1",
        **dict.fromkeys(("S3_ACCESS_KEY", "S3_SECRET_KEY"), "test"),
    }
    settings.STORAGES = read_settings(environment)["STORAGES"]
    default_storage.bucket.create()  # type: ignore[attr-defined]
