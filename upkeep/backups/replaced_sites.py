"""The sites that `restore --replace` has replaced in this installation.

A folder of backups belongs to one site, and `backup` refuses another site's folder. With this
record, `backup` can tell a wrong folder from a folder with the backups of a replaced site. It moves
such backups into a subfolder.
"""

import json
from collections.abc import Mapping
from dataclasses import asdict
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from django.conf import settings

from upkeep.backups.copying import replace_text, sync_folder
from upkeep.backups.manifest import Identity, Manifest


def record(identity: Identity) -> None:
    entry = {"identity": asdict(identity), "replaced_at": datetime.now(UTC).isoformat()}
    replace_text(_find_file(), json.dumps([*_read(), entry]))


def select_backups(manifests: Mapping[Path, Manifest], current: Identity) -> list[Path]:
    """Returns the backups that a site made before it was replaced here.

    A later backup shows that the site runs elsewhere, so the folder still belongs to that site.
    """
    sites = [
        (Identity(**entry["identity"]), datetime.fromisoformat(entry["replaced_at"]))
        for entry in _read()
    ]
    return [
        backup
        for backup, manifest in manifests.items()
        if not manifest.identity.is_same(current)
        and any(
            manifest.identity.is_same(identity)
            and datetime.fromisoformat(manifest.created_at) <= replaced_at
            for identity, replaced_at in sites
        )
    ]


def move_aside(backups: list[Path]) -> Path:
    """Moves the backups into a subfolder, and returns it.

    The subfolder is named after the newest backup, which moves last, so a killed run can resume.
    """
    newest = max(backups)
    subfolder = newest.with_name(f"replaced-site-{newest.name}")
    subfolder.mkdir(mode=0o700, exist_ok=True)
    for backup in sorted(backups):
        backup.rename(subfolder / backup.name)
    sync_folder(subfolder)
    return subfolder


def _find_file() -> Path:
    return Path(settings.DATA_DIR, "replaced-sites.json")


def _read() -> list[dict[str, Any]]:
    try:
        return list(json.loads(_find_file().read_text()))
    except FileNotFoundError:
        return []
