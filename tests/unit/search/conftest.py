from collections.abc import Callable, Iterator
from typing import Any

import pytest
from elasticsearch.dsl import connections
from rest_framework.test import APIClient

from accounts.models import User
from search.index import Entry, index
from tests.conftest import is_real
from tests.support.channels import CLOSED_PORT, network, reset_channels
from tests.support.features.search import INDICES
from tests.support.fixture_types import SignIn


@pytest.fixture(scope="session")
def _prepared_index() -> Iterator[None]:
    index().prepare()
    yield
    index().clear()


@pytest.fixture
def empty_index(_prepared_index: None, request: pytest.FixtureRequest) -> Iterator[None]:
    used = index()
    used.clear()
    yield
    # Tests of Elasticsearch break the index on purpose, and other folders' tests write to it.
    if request.node.get_closest_marker("real"):
        used.clear()


@pytest.fixture
def refresh(empty_index: None) -> Callable[[], None]:
    """Makes writes visible to searches."""

    def refresh() -> None:
        if is_real():
            connections.get_connection().indices.refresh(index=INDICES, ignore_unavailable=True)

    return refresh


@pytest.fixture
def write(refresh: Callable[[], None]) -> Callable[..., None]:
    def write(*entries: Entry) -> None:
        index().write(entries)
        refresh()

    return write


@pytest.fixture
def take_down(settings: Any) -> Iterator[Callable[[str], None]]:
    """Makes a service unreachable."""

    def take_down(service: str) -> None:
        settings.GRPC_CHANNELS = settings.GRPC_CHANNELS | {service: network(CLOSED_PORT)}
        reset_channels()

    yield take_down
    reset_channels()


@pytest.fixture
def closed_index(settings: Any) -> Iterator[None]:
    """Points the search index at a closed port, as if Elasticsearch were down."""
    backend = "search.backends.elasticsearch.ElasticsearchIndex"
    settings.SEARCH_INDEX = {"BACKEND": backend, "hosts": f"http://127.0.0.1:{CLOSED_PORT}"}
    index.cache_clear()
    yield
    index.cache_clear()


@pytest.fixture
def as_alice(sign_in: SignIn, alice: User) -> APIClient:
    return sign_in(alice)


@pytest.fixture
def as_bob(sign_in: SignIn, bob: User) -> APIClient:
    return sign_in(bob)
