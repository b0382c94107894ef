"""The words of users' names. PostgreSQL finds them by an index; SQLite reads all users."""

from typing import Any

from django.db import models

SEPARATORS = ' ._-/,@("\u3000・'


class Names(models.Func):
    """The username and the display name as one text."""

    template = "(%(expressions)s)"
    arg_joiner = " || ' ' || "
    output_field = models.TextField()


class Words(models.Func):
    """A text's words, as PostgreSQL's full-text search stores them. A change needs a new index."""

    template = "%(expressions)s"

    def as_postgresql(self, compiler: Any, connection: Any, **context: Any) -> Any:
        spaced = f"translate(%(expressions)s, '{SEPARATORS}', '{' ' * len(SEPARATORS)}')"
        return self.as_sql(compiler, connection, template=f"to_tsvector('simple', {spaced})")


class HasPrefixes(models.Func):
    """Whether each prefix begins one of the `Words`. For PostgreSQL only."""

    template = "%(expressions)s)"
    arg_joiner = " @@ to_tsquery('simple', "
    output_field = models.BooleanField()

    def __init__(self, words: Words, prefixes: list[str]) -> None:
        escaped = (prefix.replace("\\", "\\\\").replace("'", "''") for prefix in prefixes)
        super().__init__(words, models.Value(" & ".join(f"'{one}':*" for one in escaped)))


class WordIndex(models.Index):
    def create_sql(self, model: Any, schema_editor: Any, using: str = "", **options: Any) -> Any:
        if schema_editor.connection.vendor == "postgresql":
            using = " USING gin"
        return super().create_sql(model, schema_editor, using=using, **options)
