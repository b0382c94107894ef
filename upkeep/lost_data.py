"""Notices that a site has lost its database, for example with a Docker volume.

`init` always creates an administrator. So if its site has no account, data is missing, or `init`
was interrupted.
"""

import shlex

from django.conf import settings
from django.core.management.base import CommandError
from django.db import connections, router

from accounts.models import User
from upkeep import variable_sources
from upkeep.program import COMMANDS, IS_COMPOSE, PROGRAM

PROBLEM = "the database has no account, although init has set up this site"


def is_lost() -> bool:
    """Raises a database's error if it is down. It works before the migrations have run."""
    if not settings.IS_SET_UP_BY_INIT or settings.EMBEDDED_DATABASE:
        return False
    tables = connections[router.db_for_write(User)].introspection.table_names()
    return User._meta.db_table not in tables or not User.objects.exists()


def refuse_if_lost() -> None:
    if is_lost():
        raise CommandError(format_refusal())


def format_refusal() -> str:
    return f"{PROBLEM}: {format_remedy()}"


def format_remedy() -> str:
    folder = shlex.quote(str(settings.BACKUP_DIR or "FOLDER"))
    # A site that refuses to start is restarted in a loop, which would disturb the restore.
    stop = f"`{COMMANDS.stop}` and then " if COMMANDS.stop else ""
    init = "init --compose" if IS_COMPOSE else "init"
    start = f"Afterwards, run `{COMMANDS.start}`. " if COMMANDS.start else ""
    return (
        f"to restore the newest backup, run {stop}`{PROGRAM} restore {folder} --replace`. "
        f"To begin an empty site, or to finish an interrupted init, run `{PROGRAM} {init}`. "
        f"{start}If the data is in another database, correct "
        f"{variable_sources.describe('DATABASE_URL')} instead"
    )
