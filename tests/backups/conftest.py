from collections.abc import Callable, Iterator
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command
from pytest_django import Settings

from accounts.models import User
from common.ids import new_id
from media import files
from media.models import Media, State
from messaging.pairing import storage
from tests.backups.installations import Installation, list_backups, owned_database
from tests.support.factories import UserFactory


class OwnSite:
    """The test's own database, with a media folder and a folder for backups."""

    def __init__(self, folder: Path, owner: User) -> None:
        self.media, self.backups, self._owner = folder / "media", folder / "backups", owner
        self.output = StringIO()

    def add_image(self, content: bytes = b"picture") -> Media:
        id = new_id()
        keys = {"file_key": files.new_key(id, ".jpg"), "preview_key": files.new_key(id, ".jpg")}
        for key in keys.values():
            (self.media / key).parent.mkdir(parents=True, exist_ok=True)
            (self.media / key).write_bytes(content)
        sizes = dict.fromkeys(("file_bytes", "preview_bytes"), len(content))
        return Media.objects.create(
            id=id, user_id=self._owner.id, state=State.READY, **keys, **sizes
        )

    def delete(self, media: Media) -> None:
        files.delete(media.storage_keys)
        media.delete()

    def back_up(self, *options: str, at_step: Callable[[str], object] = lambda _: None) -> Path:
        """Runs `manage.py backup`, and returns the new backup's folder.

        `at_step` is called with each line that the command prints, before the command continues.
        """
        self.output = _WatchedOutput(at_step)
        call_command("backup", self.backups, *options, stdout=self.output, stderr=self.output)
        return list_backups(self.backups)[-1]


class _WatchedOutput(StringIO):
    def __init__(self, watch: Callable[[str], object]) -> None:
        super().__init__()
        self._watch = watch

    def write(self, text: str) -> int:
        self._watch(text)
        return super().write(text)


@pytest.fixture
def site(transactional_db: None, settings: Settings, tmp_path: Path) -> OwnSite:
    settings.MEDIA_ROOT = tmp_path / "media"
    storage.adopt()
    return OwnSite(tmp_path, UserFactory.create())


@pytest.fixture
def source(tmp_path: Path) -> Installation:
    """A SQLite installation with every kind of row in an old format, so a restore must migrate."""
    installation = Installation(tmp_path / "source")
    installation.unpack()
    return installation


@pytest.fixture
def empty_postgresql() -> Iterator[str]:
    with owned_database("restored") as url:
        yield url
