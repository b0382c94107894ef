"""Stores a migrated SQLite file in pytest's cache.

Migrating takes longer than running most test files. `pytest --cache-clear` deletes the file.
"""

import fcntl
import hashlib
import re
import shutil
import sqlite3
from collections.abc import Callable, Iterable
from contextlib import closing
from pathlib import Path

import django
from django.apps import apps
from django.db import connection

from tests.support.commands import ROOT

_IMPORT_PATTERN = re.compile(r"^(?:from ([\w.]+) import (.+)|import ([\w.]+))", re.MULTILINE)


def migrate_with_cache(cache: Path, migrate: Callable[[], object]) -> None:
    """Starts the test database as a copy of the cached file, or fills the cache with it.

    Calls `migrate` in both cases, because the cached file lacks the groups and permissions. The
    handlers of `post_migrate` create those, and their code is not part of the cache key.
    """
    folders = [Path(app.path, "migrations") for app in apps.get_app_configs()]
    cached = cache / f"{hash_migrations(folders, ROOT)}.sqlite3"
    with (cache / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # the other workers of pytest-xdist wait for the first
        if not cached.exists():
            migrate()
            _replace_cached(cached)
            return
        shutil.copy(cached, connection.settings_dict["NAME"])
    migrate()


def _replace_cached(cached: Path) -> None:
    """Caches the test database atomically, so that a killed run cannot leave a partial file."""
    for outdated in cached.parent.glob("*.sqlite3"):
        outdated.unlink()
    partial = cached.with_name("partial.sqlite3")
    with connection.cursor() as cursor:
        cursor.execute("VACUUM INTO %s", [str(partial)])
    with closing(sqlite3.connect(partial)) as database, database:
        for table in ("auth_group_permissions", "auth_group", "auth_permission"):
            database.execute(f"DELETE FROM {table}")
    partial.rename(cached)


def hash_migrations(folders: Iterable[Path], root: Path) -> str:
    """Hashes the migrations, their imports under `root`, and the Django and SQLite versions."""
    migrations = [file for folder in folders for file in folder.glob("*.py")]
    imported = {module for file in migrations for module in _list_imported(file, root)}
    digest = hashlib.sha256(f"{django.__version__} {sqlite3.sqlite_version}".encode())
    for file in sorted({*migrations, *imported}):
        digest.update(bytes(file) + file.read_bytes())
    return digest.hexdigest()[:16]


def _list_imported(file: Path, root: Path) -> list[Path]:
    modules = []
    for package, names, module in _IMPORT_PATTERN.findall(file.read_text()):
        modules += [module or package, *(f"{package}.{name}" for name in names.split(", ") if name)]
    paths = [root / f"{module.replace('.', '/')}.py" for module in modules]
    return [path for path in paths if path.is_file()]
