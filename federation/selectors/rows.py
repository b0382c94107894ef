"""The reads for each arriving activity. The ORM would take several times as long to build them."""

import json
from datetime import datetime
from functools import cache

from django.db.models import JSONField, Model

from common.database.queries import fetch
from common.database.transactions import alias


def find_first[Row: Model](
    model: type[Row], condition: str, **values: int | str | datetime
) -> Row | None:
    return next(iter(find_all(model, f"{condition} LIMIT 1", **values)), None)


def find_all[Row: Model](
    model: type[Row], condition: str, **values: int | str | datetime | list[int]
) -> list[Row]:
    """Runs a prepared statement. `condition` is the constant SQL after its `WHERE`."""
    select, columns, json_columns = _describe(model)
    rows = [
        model.from_db(alias("federation"), columns, row)
        for row in fetch("federation", f"{select} WHERE {condition}", **values)
    ]
    for row in rows:
        for column in json_columns:
            setattr(row, column, json.loads(getattr(row, column) or "null"))
    return rows


@cache
def _describe(model: type[Model]) -> tuple[str, list[str], list[str]]:
    fields = model._meta.concrete_fields
    columns = [field.attname for field in fields]
    select = f"SELECT {', '.join(columns)} FROM {model._meta.db_table}"  # noqa: S608 no user input
    return select, columns, [field.attname for field in fields if isinstance(field, JSONField)]
