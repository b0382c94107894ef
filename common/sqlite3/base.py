"""Django's backend for SQLite, with conditions that match the stored indexes."""

from typing import Any

from django.db.backends.sqlite3 import base, operations


class DatabaseOperations(operations.DatabaseOperations):
    def conditional_expression_supported_in_where_clause(self, expression: Any) -> bool:
        """Writes `WHERE NOT imported`, where Django would write `WHERE imported = 0`.

        SQLite uses a partial index only if the query has the index's condition in the same form,
        and existing databases have the first form. It also uses no index for `x IN (…) = 1`.
        """
        return True


class DatabaseWrapper(base.DatabaseWrapper):
    ops_class = DatabaseOperations
