"""The permanent names of files: `<id>-<signature>.<extension>`.

The signature derives from the row's secret and generation. So one UPDATE gives any number of
uploads new names without moving any file, and an old name reveals nothing about the next name.
Readers get a private file under a signed name instead: see `common.file_urls`.
"""

import hmac
from pathlib import PurePosixPath

from common import documents, file_urls
from common.ids import parse_id
from media.models import Media


def name_of(media: Media, key: str) -> str:
    signature = hmac.digest(media.secret.encode(), f"{media.generation} {key}".encode(), "sha256")
    return f"{media.id}-{signature[:16].hex()}{PurePosixPath(key).suffix}"


def url_of(media: Media, key: str) -> str:
    return f"/{file_urls.ROUTE}{name_of(media, key)}"


def file_url_of(media: Media) -> str:
    """Returns the file's permanent URL, or a document's page, which checks its reader."""
    if media.kind == "file":
        return f"/{documents.ROUTE}{media.id}{PurePosixPath(media.file_key).suffix}"
    return url_of(media, media.file_key)


def find_id(name: str) -> int | None:
    """Returns the id with which the last part of a file's URL or storage key begins."""
    return parse_id(name.partition("-")[0].partition(".")[0])


def find_key(media: Media, name: str) -> str | None:
    """Returns the storage key of the file that has this permanent name now."""
    for key in _list_keys(media):
        if name.isascii() and hmac.compare_digest(name, name_of(media, key)):
            return key
    return None


def find_signed_key(media: Media, name: str) -> str | None:
    """Returns the storage key of the file for which this signed name is valid now."""
    for key in _list_keys(media):
        if file_urls.is_valid(name, permanent_name=name_of(media, key)):
            return key
    return None


def _list_keys(media: Media) -> list[str]:
    """Returns the keys of the files that have a name. A document has none."""
    keys = () if media.kind == "file" else (media.preview_key, media.file_key)
    return [key for key in keys if key]
