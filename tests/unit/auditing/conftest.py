from collections.abc import Iterator
from typing import Any

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone

from accounts.models import User
from messaging import draining
from messaging.pairing import storage
from search.index import Tombstone, index
from search.indexing import pairing
from tests.support.features.audit import Audit, Scenario, differences
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain


@pytest.fixture(autouse=True)
def _no_messages_in_progress(monkeypatch: pytest.MonkeyPatch) -> None:
    """Keeps the audit from waiting for workers, because none run in these tests."""
    monkeypatch.setattr(draining, "HANDLING_SECONDS", 0.0)


@pytest.fixture(scope="package", autouse=True)
def _clear_index() -> Iterator[None]:
    yield
    index().clear()


@pytest.fixture
def scenario(alice: User, bob: User, carol: User, drain: Drain) -> Scenario:
    index().clear()
    index().write([Tombstone(id=1, deleted_at=timezone.now())])  # creates the index
    pairing.adopt()
    return Scenario(Person(alice), Person(bob), Person(carol), drain)


@pytest.fixture
def audit(db: None, capsys: pytest.CaptureFixture[str]) -> Audit:
    storage.adopt()

    def audit(**options: Any) -> list[str]:
        capsys.readouterr()
        with pytest.raises(CommandError, match="differences: run again with --repair") as raised:
            call_command("audit", wait=0, **options)
        assert raised.value.returncode == 1
        lines = differences(capsys)
        call_command("audit", wait=0, repair=True, allow_mass_deletion=True, **options)
        assert differences(capsys) == lines
        return lines

    return audit
