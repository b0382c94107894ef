"""The stored formats: data that earlier versions wrote, and their responses.

1 is that of commit 5a240d1, 2 that of 6b9abea, 3 that of ccb0bc92. `make.py` made the archives.
"""

import json
import tarfile
from pathlib import Path
from typing import Literal

from tests.formats.reading import Read

Vendor = Literal["sqlite", "postgresql"]

ANSWERS = "answers.jsonl"
DUMP = "dump.sql"  # of the PostgreSQL database; the other files are those of the data folder


def archive_of(format: int, vendor: Vendor) -> Path:
    return Path(__file__).parent / f"{format}_{vendor}.tar.xz"


def find_time(format: int, vendor: Vendor) -> float:
    """When the old code gave its responses, in seconds since 1970."""
    with tarfile.open(archive_of(format, vendor)) as archive:
        return archive.getmember(ANSWERS).mtime


def unpack(format: int, vendor: Vendor, folder: Path) -> list[Read]:
    """Returns what the old code answered."""
    with tarfile.open(archive_of(format, vendor)) as archive:
        for name in archive.getnames():
            file = archive.extractfile(name)
            assert file is not None
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(file.read())
    lines = (folder / ANSWERS).read_text().splitlines()
    return [Read(*json.loads(line)) for line in lines]
