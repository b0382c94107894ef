"""The stored formats: data that earlier versions wrote, and their responses.

`make.py` made the archives. Those of format 7 come from commit a30790d2, which is later than
release 0.7.0 but has the same migrations.
"""

import json
import tarfile
from pathlib import Path
from typing import Literal, NamedTuple

from tests.formats.credentials import Credentials
from tests.formats.reading import Read

Vendor = Literal["sqlite", "postgresql"]


class Release(NamedTuple):
    commit: str
    format: int


# By version, oldest first. docs/releasing.md says when each of these two values changes.
RELEASES = {
    "0.1": Release("5a240d1", 1),
    "0.2": Release("6b9abea", 2),
    "0.3": Release("ccb0bc92", 3),
    "0.4": Release("e7013a62", 4),
    "0.5.0": Release("e3b9fbb3", 5),
    "0.6.0": Release("25616f37", 6),
    "0.7.0": Release("aeb40b4d", 7),
}
# The last release has this many migrations. The number reveals a new one even before that
# release's archives exist.
NUM_RELEASED_MIGRATIONS = 158

LAST_RELEASE = list(RELEASES.values())[-1]
# The last released commit of each format that has archives.
COMMITS = {
    format: commit
    for commit, format in RELEASES.values()
    if (Path(__file__).parent / f"{format}_sqlite.tar.xz").exists()
}
# The formats that also have a backup, which their own `manage.py backup` wrote.
BACKED_UP = [format for format in COMMITS if format >= 4]
BACKED_UP_ENV = {"SITE_NAME": "Tea, Inc"}  # the `.env` in these backups
# The formats that also have a second site, the members-only *club* of `club_5.py`.
WITH_CLUB = [format for format in COMMITS if format >= 5]

RESPONSES_FILE = "answers.jsonl"
CREDENTIALS = "credentials.json"  # from format 4 on
DUMP = "dump.sql"  # the PostgreSQL dump; the archive's other files come from the data folder


def archive_of(format: int, vendor: Vendor, *, club: bool = False) -> Path:
    return Path(__file__).parent / f"{format}_{vendor}{'_club' if club else ''}.tar.xz"


def backup_of(format: int, vendor: Vendor, *, club: bool = False) -> Path:
    return Path(__file__).parent / f"{format}_{vendor}{'_club' if club else ''}_backup.tar.xz"


def find_time(format: int, vendor: Vendor, *, club: bool = False) -> float:
    """Returns when the old code gave its responses, in seconds since 1970."""
    with tarfile.open(archive_of(format, vendor, club=club)) as archive:
        return archive.getmember(RESPONSES_FILE).mtime


def unpack(format: int, vendor: Vendor, folder: Path, *, club: bool = False) -> list[Read]:
    """Unpacks the data, and returns the old code's responses."""
    _extract(archive_of(format, vendor, club=club), folder)
    return read_responses(format, vendor, club=club)


def unpack_backup(format: int, vendor: Vendor, folder: Path, *, club: bool = False) -> None:
    """Unpacks the format's backup into a subfolder. It has the same data as the archive."""
    _extract(backup_of(format, vendor, club=club), folder)


def read_responses(format: int, vendor: Vendor, *, club: bool = False) -> list[Read]:
    lines = _read(archive_of(format, vendor, club=club), RESPONSES_FILE).splitlines()
    return [Read(*json.loads(line)) for line in lines]


def read_credentials(format: int, vendor: Vendor, *, club: bool = False) -> Credentials:
    """Returns the format's credentials, which are empty before format 4."""
    if format < 4:
        return Credentials()
    return Credentials(**json.loads(_read(archive_of(format, vendor, club=club), CREDENTIALS)))


def _read(path: Path, name: str) -> bytes:
    with tarfile.open(path) as archive:
        file = archive.extractfile(name)
        assert file is not None
        return file.read()


def _extract(path: Path, folder: Path) -> None:
    with tarfile.open(path) as archive:
        for name in archive.getnames():
            file = archive.extractfile(name)
            assert file is not None
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(file.read())
