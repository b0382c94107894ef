import pytest

from accounts.models import User
from tests.support.features.link_previews import linked_site  # noqa: F401 fixture
from tests.support.features.timelines import Person
from tests.unit.media.conftest import staff  # noqa: F401 fixture
from tests.unit.web.conftest import visit  # noqa: F401 fixture


@pytest.fixture
def author(alice: User) -> Person:
    return Person(alice)


@pytest.fixture
def reader(bob: User) -> Person:
    return Person(bob)
