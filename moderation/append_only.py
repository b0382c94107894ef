"""The triggers that make the log append-only.

SQLite drops a table's triggers when a migration rebuilds it, so such a migration must call
`protect` again.
"""

from django.db.backends.base.base import BaseDatabaseWrapper

TABLE = "moderation_logentry"
_MESSAGE = "'the moderation log is append-only'"
_ABORT_SQL = f"BEGIN SELECT RAISE(ABORT, {_MESSAGE}); END"
_EXISTS_SQL = "EXISTS (SELECT 1 FROM moderation_logentry WHERE id = NEW.id)"

_CREATE_SQL = {
    "postgresql": (
        "CREATE FUNCTION moderation_refuse() RETURNS trigger LANGUAGE plpgsql AS "
        f"$$ BEGIN RAISE integrity_constraint_violation USING MESSAGE = {_MESSAGE}; END $$",
        f"CREATE TRIGGER append_only BEFORE UPDATE OR DELETE OR TRUNCATE ON {TABLE} "
        "EXECUTE FUNCTION moderation_refuse()",
    ),
    "sqlite": (
        f"CREATE TRIGGER log_no_update BEFORE UPDATE ON {TABLE} {_ABORT_SQL}",
        f"CREATE TRIGGER log_no_delete BEFORE DELETE ON {TABLE} {_ABORT_SQL}",
        # REPLACE deletes a row without firing the trigger above.
        f"CREATE TRIGGER log_no_replace BEFORE INSERT ON {TABLE} WHEN {_EXISTS_SQL} {_ABORT_SQL}",
    ),
}
_DROP_SQL = {
    "postgresql": ("DROP FUNCTION moderation_refuse CASCADE",),
    "sqlite": tuple(f"DROP TRIGGER log_no_{verb}" for verb in ("update", "delete", "replace")),
}


def protect(connection: BaseDatabaseWrapper) -> None:
    with connection.cursor() as cursor:
        for statement in _CREATE_SQL[connection.vendor]:
            cursor.execute(statement)


def unprotect(connection: BaseDatabaseWrapper) -> None:
    with connection.cursor() as cursor:
        for statement in _DROP_SQL[connection.vendor]:
            cursor.execute(statement)
