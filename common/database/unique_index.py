from typing import Any

from django.db.models import Index


class UniqueIndex(Index):
    """Works like `UniqueConstraint`, but `AddIndexOnline` can build it. Use it for a new column."""

    def create_sql(self, model: Any, schema_editor: Any, using: str = "", **options: Any) -> Any:
        statement = super().create_sql(model, schema_editor, using=using, **options)
        statement.template = statement.template.replace("CREATE INDEX", "CREATE UNIQUE INDEX")
        return statement
