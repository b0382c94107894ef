"""Lists the databases that the settings name, each with the class for its vendor."""

from pathlib import Path

from django.conf import settings
from django.db import connections

from upkeep.backups.databases import Database
from upkeep.backups.sqlite import Sqlite


def list_databases() -> dict[str, Database]:
    """Returns the databases by alias.

    A database whose rows other databases refer to comes last, so that its snapshot is newer.
    """
    last_aliases = [
        settings.SERVICE_DATABASES[service] for service in ("tweets", "media", "accounts")
    ]
    order = {alias: position for position, alias in enumerate(last_aliases)}
    return {alias: _make(alias) for alias in sorted(connections, key=lambda a: order.get(a, -1))}


def _make(alias: str) -> Database:
    if connections[alias].vendor == "sqlite":
        return Sqlite(alias, Path(connections[alias].settings_dict["NAME"]))
    from upkeep.backups.postgresql import Postgresql  # imported late: it needs psycopg2

    return Postgresql(alias)
