"""A process that was left running during an upgrade does not use the newer database."""

from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from accounts.models import User
from common.database.version_check import WrongVersion, list_known_migrations
from tests.support.fixture_types import SignIn
from tweets.models import Tweet
from upkeep.doctor.databases import check_database

pytestmark = [pytest.mark.embedded, pytest.mark.django_db(transaction=True)]


@contextmanager
def migrated_by_newer_code(app: str = "tweets", name: str = "0099_moods") -> Iterator[None]:
    """Records the migration while this process holds no connection."""
    connection.close()
    other = connection.get_new_connection(connection.get_connection_params())
    try:
        other.cursor().execute(
            "INSERT INTO django_migrations (app, name, applied) "
            f"VALUES ('{app}', '{name}', CURRENT_TIMESTAMP)"
        )
        other.commit()
        yield
    finally:
        other.cursor().execute(f"DELETE FROM django_migrations WHERE name = '{name}'")
        other.commit()
        other.close()


def test_the_names_of_the_files_are_the_migrations_that_django_loads() -> None:
    loaded = MigrationLoader(None).disk_migrations

    assert list_known_migrations() == {f"{app}.{name}" for app, name in loaded}


@pytest.mark.parametrize(
    ("app", "name"), [("tweets", "0099_moods"), ("tweets", "0002_moods"), ("moods", "0001_moods")]
)
def test_every_unknown_migration_is_refused(app: str, name: str) -> None:
    with migrated_by_newer_code(app, name):
        with pytest.raises(WrongVersion, match=f"newer version, which added {app}.{name}:"):
            connection.ensure_connection()

        assert connection.connection is None


def test_a_request_gets_a_503_and_writes_nothing(sign_in: SignIn, alice: User) -> None:
    as_alice = sign_in(alice)

    with migrated_by_newer_code():
        response = as_alice.post("/tweet", {"content": "Hello"})

    assert response.status_code == 503
    assert not Tweet.objects.exists()


def test_the_doctor_says_what_to_do() -> None:
    with migrated_by_newer_code():
        [finding] = check_database("default")

    assert finding.text.endswith("tweets.0099_moods")
    assert finding.remedy.startswith("upgrade")
