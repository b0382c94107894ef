"""Where images and videos are stored: in a folder, or in a bucket of S3."""

from pathlib import Path
from typing import Any

from .addresses import check_url
from .environment import DATA_DIR, env

_folder: str = env.str("MEDIA_DIR", "")
MEDIA_ROOT = Path(_folder or DATA_DIR / "media")
# Where `doctor` looks for backups.
BACKUP_DIR = Path(_backups) if (_backups := env.str("BACKUP_DIR", "")) else None
S3_BUCKET: str = env.str("S3_BUCKET", "")

STORAGES: dict[str, dict[str, Any]] = {
    "default": {"BACKEND": "django.core.files.storage.FileSystemStorage"},
    "staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"},
}
if S3_BUCKET:
    if _endpoint := env.str("S3_ENDPOINT_URL", ""):
        check_url("S3_ENDPOINT_URL", _endpoint, ("https", "http"))
    STORAGES["default"] = {
        "BACKEND": "common.storage.s3.Storage",
        "OPTIONS": {
            "bucket_name": S3_BUCKET,
            "endpoint_url": _endpoint or None,
            "region_name": env.str("S3_REGION", "") or None,
            # Without keys, boto3 looks for the role of its machine or pod.
            "access_key": env.str("S3_ACCESS_KEY", "") or None,
            "secret_key": env.str("S3_SECRET_KEY", "") or None,
        },
    }

# Whether the media service runs in this process, so that uploads need not be passed to another.
UPLOADS_STAY_IN_PROCESS = not env.str("MEDIA_GRPC", "")
# The paths whose responses are read from the storage. They are served by a separate thread pool.
FILE_PATHS = (
    r"^/(media/files/|media/\d+/file$|documents/|users/me/export$|settings/data/export$)"
    r"|/media/media/\d+/(file|reported)/$"
)

# Functions that check whether a sample of the stored files has rows in the database. They tell
# `messaging.pairing` whether the storage belongs to this site.
STORAGE_SAMPLES = ["media.services.pruning.sample_files", "archives.services.pruning.sample_files"]

# The folder for uploads in progress. None means the system's temporary folder, which may be in
# memory.
ARRIVING_UPLOADS_DIR: Path | None = None if S3_BUCKET and not _folder else MEDIA_ROOT
DATA_UPLOAD_MAX_NUMBER_FILES = 30  # a phone's share sheet may send more than a post can have
FILE_UPLOAD_PERMISSIONS = 0o640
