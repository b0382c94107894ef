from io import BytesIO
from typing import Any

import pytest
from django.core.cache import caches
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from accounts.models import User
from mastodon_api.presentation import forget_accounts
from mastodon_api.sessions import forget_sessions
from tests.support.features.push import push_service  # noqa: F401 fixture
from tests.support.visitors.third_party import AppClient, app_of, check
from tests.unit.web.conftest import visit  # noqa: F401 fixture


@pytest.fixture(autouse=True)
def _clear_process_caches() -> None:
    caches["process"].clear()
    forget_accounts()
    forget_sessions()


@pytest.fixture
def guest(db: None) -> AppClient:
    return AppClient()


@pytest.fixture
def alices(alice: User) -> AppClient:
    """Alice's app: a client of the Mastodon API with her OAuth token."""
    return app_of(alice)


@pytest.fixture
def bobs(bob: User) -> AppClient:
    """Bob's app."""
    return app_of(bob)


@pytest.fixture
def carols(carol: User) -> AppClient:
    """Carol's app."""
    return app_of(carol)


def upload(app: AppClient, **fields: str) -> dict[str, Any]:
    response = check(app.client.post("/api/v2/media", {"file": image_file(), **fields}))
    assert response.status_code == 200, response.content
    return response.json()


def image_file() -> SimpleUploadedFile:
    file = BytesIO()
    Image.new("RGB", (30, 20), "teal").save(file, "PNG")
    return SimpleUploadedFile("picture.png", file.getvalue())
