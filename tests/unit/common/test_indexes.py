import pytest
from django.db import IntegrityError, connection
from django.db.migrations.loader import MigrationLoader

from tests.support.factories import UserFactory

pytestmark = pytest.mark.embedded

NAME = "accounts_user_unlocking"
DEFINITION = f"""
    SELECT indisvalid, pg_get_indexdef(indexrelid) FROM pg_index
    WHERE indexrelid = '{NAME}'::regclass
"""


@pytest.mark.real
def test_an_index_that_a_failed_attempt_left_is_built_again(transactional_db: None) -> None:
    """PostgreSQL keeps an invalid index, which has the name but serves no query."""
    UserFactory.create_batch(2)
    with connection.cursor() as cursor:
        cursor.execute(DEFINITION)
        before = cursor.fetchone()
        cursor.execute(f"DROP INDEX {NAME}")
        with pytest.raises(IntegrityError):
            cursor.execute(f"CREATE UNIQUE INDEX CONCURRENTLY {NAME} ON accounts_user (bio)")

        loader = MigrationLoader(connection)
        migration = loader.get_migration("accounts", "0009_display_names")
        state = loader.project_state(migration.dependencies[0])
        with connection.schema_editor(atomic=False) as editor:
            migration.apply(state, editor)

        cursor.execute(DEFINITION)
        assert cursor.fetchone() == before
