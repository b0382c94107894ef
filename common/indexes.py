"""Migration operations for the indexes of tables that may be large.

Django's `AddIndex` blocks the writers of the table until the index is built. These operations
don't. They need a migration with `atomic = False`, and skip finished steps, so that the migration
can be repeated.
"""

from typing import Any

from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations.operations import AddIndex, RemoveIndex
from django.db.migrations.state import ProjectState


class AddIndexOnline(AddIndex):
    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        connection = schema_editor.connection
        model = to_state.apps.get_model(app_label, self.model_name)
        if not self.allow_migrate_model(connection.alias, model):
            return
        table, name = model._meta.db_table, str(self.index.name)
        if connection.vendor != "postgresql":
            if name not in _index_names(connection, table):
                schema_editor.add_index(model, self.index)
            return
        if _is_valid(connection, name) is False:
            _wait_for_builds(connection, table)
        if _is_valid(connection, name) is False:
            schema_editor.remove_index(model, self.index, concurrently=True)  # type: ignore[call-arg]
        if _is_valid(connection, name) is None:
            schema_editor.add_index(model, self.index, concurrently=True)  # type: ignore[call-arg]


class RemoveIndexIfExists(RemoveIndex):
    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        connection = schema_editor.connection
        table = from_state.apps.get_model(app_label, self.model_name)._meta.db_table
        if self.name in _index_names(connection, table):
            super().database_forwards(app_label, schema_editor, from_state, to_state)


class RemoveIndexOnline(RemoveIndexIfExists):
    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        if schema_editor.connection.vendor == "postgresql":
            name = schema_editor.quote_name(self.name)
            schema_editor.execute(f"DROP INDEX CONCURRENTLY IF EXISTS {name}")
        else:
            super().database_forwards(app_label, schema_editor, from_state, to_state)


def _index_names(connection: BaseDatabaseWrapper, table: str) -> set[str]:
    """Returns the names of the table's indexes, and on PostgreSQL also of its constraints."""
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":  # faster than Django, which parses the table's SQL
            cursor.execute("SELECT name FROM pragma_index_list(%s)", [table])
            return {name for (name,) in cursor.fetchall()}
        return set(connection.introspection.get_constraints(cursor, table))


def _is_valid(connection: BaseDatabaseWrapper, name: str) -> bool | None:
    """Returns whether the index is valid, or None if it does not exist.

    An index is invalid while it is being built, and after a failed build.
    """
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass(%s)",
            [connection.ops.quote_name(name)],
        )
        row: tuple[Any, ...] | None = cursor.fetchone()
    return None if row is None else bool(row[0])


def _wait_for_builds(connection: BaseDatabaseWrapper, table: str) -> None:
    """Waits for an index that PostgreSQL may still be building for a killed process.

    Only such a build, a vacuum or another migration conflicts with this lock.
    """
    with connection.cursor() as cursor:
        name = connection.ops.quote_name(table)
        cursor.execute(f"BEGIN; LOCK TABLE {name} IN SHARE UPDATE EXCLUSIVE MODE; COMMIT")
