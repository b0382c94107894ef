from collections.abc import Iterator

import pytest

from accounts.models import User
from tests.support.features.live import LiveProcess, live_process
from tests.support.features.timelines import Person, deliver_all


@pytest.fixture
def process(transactional_db: None) -> Iterator[LiveProcess]:
    """A live-updates server. It needs `transactional_db`, as it sees only committed rows."""
    with live_process() as process:
        yield process


@pytest.fixture(params=["websocket", "events"])
def transport(request: pytest.FixtureRequest) -> str:
    kind: str = request.param
    return kind


@pytest.fixture
def writer(process: LiveProcess, alice: User) -> Person:
    """Alice."""
    return Person(alice)


@pytest.fixture
def follower(writer: Person, bob: User) -> Person:
    """Bob, who follows alice."""
    follower = Person(bob)
    follower.follow(writer)
    deliver_all()
    return follower
