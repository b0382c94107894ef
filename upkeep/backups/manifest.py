"""The format of one backup, which is a folder:

    manifest.json   the `Manifest`
    SHA256SUMS      a line for each other file, as `sha256sum --check` reads it
    databases/      ALIAS.sqlite3, or ALIAS.dump in pg_dump's custom format
    media/          the files, under their storage keys
    secrets/        keys.json, and the installation's .env as env

The list of files is read line by line, because it may have millions of lines.
"""

import json
import re
from collections.abc import Callable, Iterator
from dataclasses import asdict, dataclass, fields
from pathlib import Path
from typing import NamedTuple, Self

from django.core.management.base import CommandError

from common.storage.checksums import hash_file
from upkeep import paths

FORMAT = 1
MANIFEST = "manifest.json"
CHECKSUMS = "SHA256SUMS"
MEDIA = "media/"
KEYS = "secrets/keys.json"
ENV = "secrets/env"

_LINE_PATTERN = re.compile(r"([0-9a-f]{64})  (.+)\n")
_MAX_LINE_LENGTH = 5000
_MAX_MANIFEST_BYTES = 1_000_000


class Damaged(CommandError):
    def __init__(self, file: Path, problem: str) -> None:
        super().__init__(f"the backup is damaged or incomplete: {file} {problem}")


@dataclass(frozen=True, kw_only=True)
class Database:
    vendor: str  # sqlite or postgresql
    schema: str  # the schema of PostgreSQL's tables
    migrations: list[str]  # as "app.name"


@dataclass(frozen=True, kw_only=True)
class Identity:
    """Tells sites apart. A database of an earlier version has no id, and gets one later."""

    site_id: str | None
    migrated_at: str  # the time of its first migration

    def is_same(self, other: Identity) -> bool:
        pairs = (self.site_id, other.site_id), (self.migrated_at, other.migrated_at)
        return any(value and value == other_value for value, other_value in pairs)


@dataclass(frozen=True, kw_only=True)
class Manifest:
    format: int = FORMAT
    created_at: str  # the time of the databases' snapshots, in ISO 8601
    identity: Identity
    site_name: str
    accounts: int
    is_production: bool
    has_rabbitmq: bool
    bucket: str  # if set, the media files are in this bucket and not in the backup
    databases: dict[str, Database]  # by alias
    services: dict[str, str]  # the database alias of each service
    files: int  # the number of files, excluding manifest.json and SHA256SUMS
    bytes: int
    lost_files: int  # the number of media files that have a row, but were already missing

    @classmethod
    def read(cls, backup: Path) -> Self:
        """Reads a backup's manifest. Ignores fields that a later version has added."""
        file = backup / MANIFEST
        try:
            with file.open("rb") as stream:
                data = json.loads(stream.read(_MAX_MANIFEST_BYTES))
            if data["format"] > FORMAT:
                raise CommandError(
                    f"{file} has format {data['format']}, which a newer version wrote: "
                    "upgrade this installation"
                )
            values = {field.name: data[field.name] for field in fields(cls)}
            values["identity"] = Identity(**data["identity"])
            values["databases"] = {
                alias: Database(**database) for alias, database in data["databases"].items()
            }
        except FileNotFoundError:
            raise Damaged(file, "is missing") from None
        except ValueError, KeyError, TypeError, AttributeError:
            raise Damaged(file, "can't be parsed") from None
        return cls(**values)

    def render(self) -> str:
        return json.dumps(asdict(self), indent=2) + "\n"

    @property
    def vendors(self) -> set[str]:
        return {database.vendor for database in self.databases.values()}


class Entry(NamedTuple):
    digest: str
    name: str

    def render(self) -> str:
        return f"{self.digest}  {self.name}\n"


def database_file_name(alias: str, vendor: str) -> str:
    return f"databases/{alias}.{'sqlite3' if vendor == 'sqlite' else 'dump'}"


def is_safe(name: str) -> bool:
    """Returns whether the name stays inside the backup, and fits on a line of SHA256SUMS."""
    return name.isprintable() and "\\" not in name and not {"", ".", ".."} & set(name.split("/"))


def iter_entries(backup: Path) -> Iterator[Entry]:
    file = backup / CHECKSUMS
    if not paths.is_file(file):
        raise Damaged(file, "is missing")
    with file.open(encoding="utf-8", errors="replace", newline="\n") as stream:
        for number, line in enumerate(iter(lambda: stream.readline(_MAX_LINE_LENGTH), ""), 1):
            match = _LINE_PATTERN.fullmatch(line)
            if match is None or not is_safe(match[2]):
                raise Damaged(file, f"names no file of the backup in line {number}")
            yield Entry(match[1], match[2])


def verify(backup: Path, manifest: Manifest, report_progress: Callable[[int], object]) -> None:
    """Verifies the checksums of all files, and raises `Damaged` if any is wrong or missing.

    `report_progress` receives the size of each file.
    """
    backup = backup.resolve()
    required_names = {MANIFEST, KEYS}
    required_names |= {
        database_file_name(alias, database.vendor) for alias, database in manifest.databases.items()
    }
    if paths.exists(backup / ENV):
        required_names.add(ENV)
    count = 0
    for entry in iter_entries(backup):
        file = backup / entry.name
        if not paths.is_file(file):
            raise Damaged(file, "is missing")
        if file.resolve() != file:
            raise Damaged(file, "is behind a symbolic link")
        if hash_file(file) != entry.digest:
            raise Damaged(file, "does not match its checksum")
        report_progress(file.stat().st_size)
        required_names.discard(entry.name)
        count += 1
    if required_names or count != manifest.files + 1:
        raise Damaged(backup / CHECKSUMS, "does not list all files")
