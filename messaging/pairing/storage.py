"""The site id in the storage: the file `site-id`, beside the folders of media and archives.

Each function raises `Unavailable` while the storage is down.
"""

import logging
import secrets
import time
from pathlib import Path

from django.conf import settings
from django.core.files.base import ContentFile
from django.core.files.storage import FileSystemStorage, default_storage
from django.utils.module_loading import import_string

from common.database.transactions import alias, aliases
from common.observability.metrics import SITE_MISMATCHES
from common.storage.stored_files import RangeStream
from common.storage.uploads import storage_access
from messaging.pairing import databases
from messaging.pairing.rules import Mismatch, Sample, belongs_to_site

log = logging.getLogger(__name__)

KEY = "site-id"
_MAX_BYTES = 64
_PAUSE_SECONDS = 600.0

# The last refusal of `may_delete`: (the storage's location, its id, the database's id), and the
# time.
_last_refusal: tuple[tuple[str, str | None, str], float] | None = None


def read_id() -> str | None:
    try:
        file = RangeStream(KEY, range(_MAX_BYTES))
    except FileNotFoundError:
        return None
    with storage_access():
        try:
            return file.read(_MAX_BYTES).decode(errors="replace").strip()
        finally:
            file.close()


def check() -> bool:
    """Raises `Mismatch` if the storage belongs to another site. It does not write anything.

    Returns True if the storage has this site's id, and False if it has no id yet.
    """
    site, storage_id = databases.get_site("media"), read_id()
    database = databases.describe(alias("media"))
    if storage_id == site.id:
        return True
    if storage_id is not None:
        problem = f"{describe()} belongs to another site than {database}"
    elif belongs_to_site(site, sample := take_sample()):
        return False
    else:
        problem = f"{database} has no row for {sample} sampled files in {describe()}"
    raise Mismatch(problem, backend="storage", variables="MEDIA_DIR, S3_BUCKET")


def require() -> None:
    """Raises `Mismatch` unless files may be deleted.

    If the storage has no id yet and its files match the database, this writes the site id to it.
    """
    databases.require_one_site(aliases())
    if not check():
        adopt()


def may_delete() -> bool:
    """Returns whether a periodic job may delete files, as decided by `require`.

    A mismatch is logged, and the files are not sampled again for `_PAUSE_SECONDS`.
    """
    global _last_refusal
    state = (describe(), read_id(), databases.get_site("media").id)
    if (
        _last_refusal
        and _last_refusal[0] == state
        and time.monotonic() < _last_refusal[1] + _PAUSE_SECONDS
    ):
        return False
    try:
        require()
    except Mismatch as mismatch:
        _last_refusal = state, time.monotonic()
        log.error("%s", mismatch)
        SITE_MISMATCHES.labels(mismatch.backend).inc()
        return False
    return True


def belongs_to_another_site() -> bool:
    """Returns whether the storage has another site's id. Returns False if it has no id."""
    return read_id() not in (None, databases.get_site("media").id)


def adopt() -> None:
    """Writes the site id of the media service's database to the storage, atomically."""
    content = f"{databases.get_site('media').id}\n"
    with storage_access():
        if not isinstance(default_storage, FileSystemStorage):
            default_storage.save(KEY, ContentFile(content.encode()))
            return
        path = Path(default_storage.path(KEY))
        path.parent.mkdir(parents=True, exist_ok=True)
        temporary_path = path.with_name(f".{KEY}-{secrets.token_hex(8)}")
        try:
            temporary_path.write_text(content)
            temporary_path.chmod(0o644)  # not secret; the site must read it even if root wrote it
            temporary_path.replace(path)
        finally:
            temporary_path.unlink(missing_ok=True)


def take_sample() -> Sample:
    return sum((import_string(path)() for path in settings.STORAGE_SAMPLES), Sample())


def describe() -> str:
    bucket = getattr(default_storage, "bucket_name", None)
    return f"the bucket {bucket}" if bucket else f"the folder {settings.MEDIA_ROOT}"
