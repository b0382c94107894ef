"""Alice is reported, bob reports, carol reads, and mona moderates."""

import pytest

from accounts.models import User
from tests.support.features.moderation import CaseAdminClient, make_moderator
from tests.support.features.timelines import Person


@pytest.fixture
def author(alice: User) -> Person:
    return Person(alice)


@pytest.fixture
def reporter(bob: User) -> Person:
    return Person(bob)


@pytest.fixture
def reader(carol: User) -> Person:
    return Person(carol)


@pytest.fixture
def mona(db: None) -> User:
    return make_moderator("mona")


@pytest.fixture
def desk(mona: User, alice: User) -> CaseAdminClient:
    """Returns the moderator Mona's client for the admin page of Alice's case."""
    return CaseAdminClient(mona, alice.id)
