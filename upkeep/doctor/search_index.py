"""Checks the files of the embedded search index, and their disk."""

import os
from collections.abc import Iterator
from pathlib import Path

from django.conf import settings

from common.errors import Unavailable, one_line
from common.limits.media import MEGABYTE
from search.backends.sqlite import Damaged, SqliteIndex
from search.index import index
from upkeep.container_advice import advise_on_owner
from upkeep.disks import find_write_error
from upkeep.doctor.findings import Finding
from upkeep.doctor.remedies import advise_on_disk
from upkeep.program import PROGRAM

_COMPONENT = "search index"
_MAX_SCAN_BYTES = 200 * MEGABYTE


def check_search_index(max_scan_bytes: int = _MAX_SCAN_BYTES) -> Iterator[Finding]:
    """Reads all of a file of up to `max_scan_bytes`. With 0, it reads only a few pages."""
    if "search" not in settings.SERVICES or "path" not in settings.SEARCH_INDEX:
        return
    path = Path(settings.SEARCH_INDEX["path"])
    owner_advice = advise_on_owner(path.parent, otherwise="give its files to the site's user")
    owner_remedy = f"check the disk of {path.parent}, and {owner_advice}"
    if code := find_write_error(path.parent):
        text = f"{path.parent} takes no files: {os.strerror(code)}"
        yield Finding(_COMPONENT, text, advise_on_disk(code, path.parent, otherwise=owner_remedy))
        return
    if not path.exists() or not isinstance(embedded_index := index(), SqliteIndex):
        return
    try:
        embedded_index.check(max_scan_bytes=max_scan_bytes)
    except Damaged:
        yield Finding(_COMPONENT, f"{path} is damaged", f"{PROGRAM} rebuild_search")
    except Unavailable as error:
        text = f"{path} can't be read: {one_line(error.__cause__ or error)}"
        yield Finding(_COMPONENT, text, owner_remedy)
    else:
        yield Finding(_COMPONENT, f"{path} can be read")
