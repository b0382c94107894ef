from collections.abc import Callable, Iterator
from typing import Any
from uuid import uuid4

import pytest
from django.test import override_settings

from tests.support.channels import CLOSED_PORT, network, reset_channels
from tests.support.features.groups import juniors, leader, member  # noqa: F401 fixtures


@pytest.fixture(autouse=True)
def _fresh_redis(empty_redis: None) -> None:
    """Empties Redis before each unit test."""


@pytest.fixture(autouse=True)
def _fresh_storage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Gives each test its own media folder, because a rollback does not delete files."""
    with override_settings(MEDIA_ROOT=tmp_path_factory.getbasetemp() / uuid4().hex):
        yield


@pytest.fixture
def accounts_down(settings: Any) -> Iterator[Callable[[], None]]:
    """A function that makes calls to the accounts service fail as during an outage."""

    def take_down() -> None:
        settings.GRPC_CHANNELS = settings.GRPC_CHANNELS | {"accounts": network(CLOSED_PORT)}
        reset_channels()

    yield take_down
    reset_channels()
