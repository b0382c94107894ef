"""SQL expressions for searching users' names by their prefixes and words.

PostgreSQL has an index on `Words`. SQLite scans all users instead.
"""

import json
from typing import Any

from django.db import models

SEPARATORS = ' ._-/,@("\u3000・'


class Names(models.Func):
    """The username and the display name as one text."""

    template = "(%(expressions)s)"
    arg_joiner = " || ' ' || "
    output_field = models.TextField()


FOLDED_NAMES = Names("username", "folded_name")


class Bytewise(models.Func):
    """Compares texts by their bytes, so texts with the same prefix form one range of an index."""

    template = '%(expressions)s COLLATE "C"'

    def as_sqlite(self, compiler: Any, connection: Any, **context: Any) -> Any:
        """Omits the collation, because SQLite compares bytes by default."""
        return super().as_sql(compiler, connection, template="%(expressions)s", **context)


class ShownName(models.Func):
    """The folded display name, or else the username in lower case."""

    template = "coalesce(nullif(%(expressions)s))"
    arg_joiner = ", ''), lower("
    output_field = models.TextField()


SHOWN_NAME = Bytewise(ShownName("folded_name", "username"))


class FirstWord(models.Func):
    """The part of a text before its first space.

    The space is a literal in the SQL, because SQLite does not use an index for an expression that
    has bound parameters.
    """

    template = "substr(%(expressions)s, 1, %(function)s(%(expressions)s || ' ', ' ') - 1)"
    function = "strpos"

    def as_sqlite(self, compiler: Any, connection: Any, **context: Any) -> Any:
        return self.as_sql(compiler, connection, function="instr")


class LastWord(models.Func):
    """The part of a text after its last space, which `rtrim` finds by stripping non-spaces."""

    template = (
        "substr(%(expressions)s,"
        " length(rtrim(%(expressions)s, replace(%(expressions)s, ' ', ''))) + 1)"
    )


class IsAmong(models.Func):
    """Works like IN, but is suitable for thousands of strings.

    They are passed as one JSON parameter. The planner cannot see how many there are, so it uses the
    index.
    """

    template = "%(expressions)s::json)))"
    arg_joiner = " = ANY(ARRAY(SELECT json_array_elements_text("
    output_field = models.BooleanField()

    def __init__(self, expression: models.Func, texts: list[str]) -> None:
        super().__init__(expression, models.Value(json.dumps(texts)))

    def as_sqlite(self, compiler: Any, connection: Any, **context: Any) -> Any:
        joiner = " IN (SELECT value FROM json_each("
        return self.as_sql(compiler, connection, template="%(expressions)s))", arg_joiner=joiner)


class Words(models.Func):
    """A text's words, as PostgreSQL's full-text search stores them.

    If this expression changes, the index on it must be rebuilt.
    """

    template = "%(expressions)s"

    def as_postgresql(self, compiler: Any, connection: Any, **context: Any) -> Any:
        spaced = f"translate(%(expressions)s, '{SEPARATORS}', '{' ' * len(SEPARATORS)}')"
        return self.as_sql(compiler, connection, template=f"to_tsvector('simple', {spaced})")


class HasPrefixes(models.Func):
    """Tests whether each prefix begins one of the `Words`. It works only on PostgreSQL."""

    template = "%(expressions)s)"
    arg_joiner = " @@ to_tsquery('simple', "
    output_field = models.BooleanField()

    def __init__(self, words: Words, prefixes: list[str]) -> None:
        escaped = (prefix.replace("\\", "\\\\").replace("'", "''") for prefix in prefixes)
        super().__init__(words, models.Value(" & ".join(f"'{prefix}':*" for prefix in escaped)))


class WordIndex(models.Index):
    def create_sql(self, model: Any, schema_editor: Any, using: str = "", **options: Any) -> Any:
        if schema_editor.connection.vendor == "postgresql":
            using = " USING gin"
        return super().create_sql(model, schema_editor, using=using, **options)
