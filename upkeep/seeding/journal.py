"""Lets a seeding remove the files and rows of interrupted seedings.

No transaction covers the storage, or the databases of several services. So each seeding first
writes its users and files to a journal in the storage.
"""

import io
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass

import orjson
from django.core.files.storage import default_storage

from common.ids import new_id
from common.storage.uploads import storage_access
from media import files
from media.services.pruning import find_referenced
from messaging.pairing import storage

FOLDER = "seeding"


@dataclass(frozen=True, kw_only=True)
class _Journal:
    user_ids: list[int]
    file_keys: list[str]


@contextmanager
def recorded(user_ids: Collection[int], file_keys: Collection[str]) -> Iterator[set[int]]:
    """Records the users and files that the block saves. Yields the user ids of earlier attempts."""
    keys = [] if storage.belongs_to_another_site() else files.iter_keys(FOLDER)
    earlier_journals = {key: _read(key) for key in keys}
    new_journal = _Journal(user_ids=list(user_ids), file_keys=list(file_keys))
    new_key = files.save(f"{FOLDER}/{new_id()}.json", io.BytesIO(orjson.dumps(new_journal)))

    yield {id for journal in earlier_journals.values() for id in journal.user_ids}

    for journal in earlier_journals.values():
        _delete_files_without_row(journal.file_keys)
    files.delete([*earlier_journals, new_key])


def _read(key: str) -> _Journal:
    """Reads a journal.

    A truncated journal is treated as empty, because its run stopped before writing anything else.
    """
    with storage_access(), default_storage.open(key) as file, suppress(orjson.JSONDecodeError):
        return _Journal(**orjson.loads(file.read()))
    return _Journal(user_ids=[], file_keys=[])


def _delete_files_without_row(keys: Collection[str]) -> None:
    files.delete(set(keys) - find_referenced(keys))
