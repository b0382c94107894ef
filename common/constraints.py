"""Migration operations that change the constraints of a table that may be large."""

from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations.operations import AddConstraint, AlterField
from django.db.migrations.state import ProjectState


class AddCheckForNewRows(AddConstraint):
    """Adds a check constraint without validating the existing rows on PostgreSQL.

    Use it for a constraint on a new column, which all existing rows satisfy.

    Django's `AddConstraint` would make PostgreSQL read the whole table while it blocks writers.
    """

    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        model = to_state.apps.get_model(app_label, self.model_name)
        if schema_editor.connection.vendor != "postgresql":
            super().database_forwards(app_label, schema_editor, from_state, to_state)
        elif self.allow_migrate_model(schema_editor.connection.alias, model):
            statement = self.constraint.create_sql(model, schema_editor)
            schema_editor.execute(f"{statement} NOT VALID", params=None)


class RaiseMaxLength(AlterField):
    """Lets a `CharField` hold longer texts. No index may have an expression of the column.

    PostgreSQL then changes only its catalog, and SQLite does not enforce lengths.
    """

    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        if schema_editor.connection.vendor == "postgresql":
            super().database_forwards(app_label, schema_editor, from_state, to_state)
