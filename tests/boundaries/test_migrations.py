"""Migrations only add, because a rolling restart runs old and new code on the same database.

They don't block the running site either: a change of a table waits at most half a second for its
lock (`common/postgresql/schema.py`), and an index of an existing table is built without one.

A migration linter does not work here: it reads SQL, and `make check` has only SQLite, which
rebuilds the table to add a column.
"""

import pytest
from django.db import models
from django.db.migrations import Migration, operations
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.operations.base import Operation

from common.constraints import AddCheckForNewRows, RaiseMaxLength
from common.database.newer_databases import BREAKING_MARKER
from common.indexes import AddIndexOnline, RemoveIndexOnline

APPS = {
    "accounts",
    "tweets",
    "feed",
    "search",
    "notifications",
    "media",
    "moderation",
    "archives",
    "federation",
    "messaging",
    "web",
}
# Operations that touch no table or column that old code reads or writes. New constraints and unique
# indexes are not among them: old code may violate them.
HARMLESS = (
    operations.CreateModel,
    AddIndexOnline,
    operations.RemoveIndex,
    operations.RenameIndex,
    operations.RemoveConstraint,
    operations.AlterModelManagers,
    operations.AlterModelOptions,
)


def is_harmless(operation: Operation) -> bool:
    if isinstance(operation, operations.AddField):
        # Old code does not fill the column when it inserts.
        field = operation.field
        return bool(field.null or field.has_db_default() or field.many_to_many)
    if isinstance(operation, operations.AlterField):
        # Removing the constraint of a foreign key breaks no old code.
        return not getattr(operation.field, "db_constraint", True)
    if isinstance(operation, operations.SeparateDatabaseAndState):
        return all(map(is_harmless, operation.database_operations))
    return isinstance(operation, HARMLESS)


def is_of_new_table(operation: Operation, migration: Migration) -> bool:
    """Old code does not write to a table that the same migration creates."""
    created = [o.name_lower for o in migration.operations if isinstance(o, operations.CreateModel)]
    added = (operations.AddConstraint, operations.AddIndex)
    return isinstance(operation, added) and operation.model_name in created


def is_of_new_column(operation: Operation, migration: Migration) -> bool:
    """The check holds for rows of old code, which leaves the migration's new column null."""
    if not isinstance(operation, AddCheckForNewRows):
        return False
    condition = operation.constraint.condition
    return condition.connector == models.Q.OR and any(
        (f"{added.name}__isnull", True) in condition.children
        for added in migration.operations
        if isinstance(added, operations.AddField) and added.model_name == operation.model_name
    )


def only_raises_length(operation: Operation, migration: Migration, loader: MigrationLoader) -> bool:
    if not isinstance(operation, RaiseMaxLength):
        return False
    state = loader.project_state((migration.app_label, migration.name), at_end=False)
    field = state.models[migration.app_label, operation.model_name].fields[operation.name]
    old, new = field.deconstruct()[1:], operation.field.deconstruct()[1:]
    return old[-1].pop("max_length") < new[-1].pop("max_length") and old == new


def test_migrations_after_the_first_only_add() -> None:
    """Old code refuses to start on a database with a breaking one."""
    loader = MigrationLoader(None)

    harmful = [
        f"{app}.{name}: {operation.describe()}"
        for (app, name), migration in loader.disk_migrations.items()
        if app in APPS and not migration.initial and BREAKING_MARKER not in name
        for operation in migration.operations
        if not is_harmless(operation) and not is_of_new_table(operation, migration)
        if not is_of_new_column(operation, migration)
        if not only_raises_length(operation, migration, loader)
    ]

    assert harmful == []
    assert {app for app, _ in loader.disk_migrations} >= {"accounts", "tweets", "messaging"}


def test_only_indexes_are_changed_without_a_transaction() -> None:
    """Nothing else would limit the wait for a lock, or could be repeated after an interruption."""
    for migration in MigrationLoader(None).disk_migrations.values():
        if migration.app_label in APPS:
            online = [
                isinstance(operation, AddIndexOnline | RemoveIndexOnline)
                for operation in migration.operations
            ]
            assert all(online) if not migration.atomic else not any(online), migration


@pytest.mark.parametrize(
    "operation",
    [
        operations.AddField("tweet", "mood", models.CharField(max_length=9)),
        operations.RemoveField("tweet", "content"),
        operations.RenameField("tweet", "content", "text"),
        operations.AlterField("tweet", "content", models.CharField(max_length=9)),
        operations.AlterField("like", "tweet", models.ForeignKey("tweet", models.CASCADE)),
        operations.DeleteModel("tweet"),
        operations.RenameModel("tweet", "post"),
        operations.AlterModelTable("tweet", "posts"),
        operations.RunSQL("DROP TABLE tweets_tweet"),
        operations.AddIndex("tweet", models.Index(fields=["content"], name="of_content")),
        operations.AddConstraint(
            "tweet", models.UniqueConstraint(fields=["content"], name="unique_content")
        ),
    ],
    ids=lambda operation: type(operation).__name__,
)
def test_an_operation_that_breaks_or_blocks_old_code_is_harmful(operation: Operation) -> None:
    assert not is_harmless(operation)


@pytest.mark.parametrize(
    "field",
    [
        models.CharField(max_length=9, null=True),
        models.CharField(max_length=9, db_default="none"),
    ],
)
def test_a_column_with_a_default_is_harmless(field: models.Field[str, str]) -> None:
    assert is_harmless(operations.AddField("tweet", "mood", field))
