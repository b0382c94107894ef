"""Operations for the migrations of data formats 2 to 7. New migrations use Django's own.

The releases of those formats changed indexes outside a transaction. So an interrupted upgrade may
have left an index missing, built or half built, without recording its migration.
"""

from django.db.backends.base.schema import BaseDatabaseSchemaEditor
from django.db.migrations.operations import AddIndex, RemoveIndex
from django.db.migrations.state import ProjectState


class AddOrReplaceIndex(AddIndex):
    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        _drop_if_exists(schema_editor, str(self.index.name))
        super().database_forwards(app_label, schema_editor, from_state, to_state)


class RemoveIndexIfExists(RemoveIndex):
    def database_forwards(
        self,
        app_label: str,
        schema_editor: BaseDatabaseSchemaEditor,
        from_state: ProjectState,
        to_state: ProjectState,
    ) -> None:
        _drop_if_exists(schema_editor, self.name)


def _drop_if_exists(schema_editor: BaseDatabaseSchemaEditor, name: str) -> None:
    schema_editor.execute(f"DROP INDEX IF EXISTS {schema_editor.quote_name(name)}")
