"""A receipt of the newest backup in BACKUP_DIR, which `backup` leaves in the data folder.

The running site reads it for its alerts, and if it cannot see the backups, as under Compose.
"""

import json
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from pathlib import Path

from django.conf import settings

from upkeep.backups.copying import replace_text
from upkeep.backups.manifest import Manifest

MAX_AGE = timedelta(days=2)  # if the newest backup is older, the nightly one is failing


@dataclass(frozen=True, kw_only=True)
class Receipt:
    created_at: str
    lost_files: int


def write(folder: Path, manifest: Manifest) -> None:
    """Ignores a backup in another folder than BACKUP_DIR, as `doctor` does."""
    if settings.BACKUP_DIR and folder.resolve() == settings.BACKUP_DIR.resolve():
        receipt = Receipt(created_at=manifest.created_at, lost_files=manifest.lost_files)
        replace_text(_find_file(), json.dumps(asdict(receipt)))


def find() -> Receipt | None:
    """Returns None if the receipt is missing or damaged. The next backup replaces it."""
    try:
        values = json.loads(_find_file().read_text())
        created_at = datetime.fromisoformat(values["created_at"]).isoformat()
        return Receipt(created_at=created_at, lost_files=int(values["lost_files"]))
    except FileNotFoundError, ValueError, KeyError, TypeError:
        return None


def _find_file() -> Path:
    return Path(settings.DATA_DIR, "newest-backup.json")
