"""The command `backup`, on the test's own SQLite database."""

import json
import shutil
import sqlite3
import stat
import subprocess
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.core.management import CommandError, call_command
from django.db import connection
from django.utils import timezone
from pytest_django import Settings

from media.models import Media, State
from tests.backups.conftest import OwnSite
from tests.backups.installations import list_backups, read_manifest
from tests.support.plugins.programs import require_program
from upkeep import data_lock
from upkeep.backups import folder as folders
from upkeep.doctor.configuration import check_restore

# A call that this Python deprecates may break backups on the next one.
pytestmark = [pytest.mark.demo, pytest.mark.filterwarnings("error::DeprecationWarning")]


def change_manifest(backup: Path, **values: object) -> None:
    (backup / "manifest.json").write_text(json.dumps(read_manifest(backup) | values))


def list_named_files(backup: Path) -> set[str]:
    with closing(sqlite3.connect(backup / "databases/default.sqlite3")) as copy:
        rows = copy.execute("SELECT file_key, preview_key FROM media_media")
        return {key for row in rows for key in row}


def test_only_the_owner_can_read_a_backup(site: OwnSite) -> None:
    site.add_image()

    backup = site.back_up()

    modes = {stat.S_IMODE(path.stat().st_mode) for path in (site.backups, *backup.rglob("*"))}
    assert modes == {0o600, 0o700}


def test_sha256sum_reads_the_list_of_files(site: OwnSite) -> None:
    site.add_image()

    subprocess.run(
        [require_program("sha256sum"), "--check", "--quiet", "SHA256SUMS"],
        cwd=site.back_up(),
        check=True,
    )


def test_an_unchanged_file_takes_no_space(site: OwnSite) -> None:
    key = site.add_image().file_key

    first, second = site.back_up(), site.back_up()

    assert (second / "media" / key).samefile(first / "media" / key)
    assert not (second / "media" / key).samefile(site.media / key)


def test_damage_does_not_pass_to_the_next_backup(site: OwnSite) -> None:
    key = site.add_image(b"picture").file_key
    (site.back_up() / "media" / key).write_bytes(b"pIcture")

    second = site.back_up()

    assert (second / "media" / key).read_bytes() == b"picture"
    assert "one of them is damaged" in site.output.getvalue()


def test_a_file_system_without_links_gets_copies(
    site: OwnSite, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(*_: object) -> None:
        raise PermissionError

    key = site.add_image().file_key
    site.back_up()
    monkeypatch.setattr(Path, "hardlink_to", refuse)

    assert (site.back_up() / "media" / key).read_bytes() == b"picture"


def test_a_file_that_is_deleted_during_the_dump_is_in_the_backup(site: OwnSite) -> None:
    picture = site.add_image()
    keys = set(picture.storage_keys)

    backup = site.back_up(
        at_step=lambda line: "Copying the SQLite" in line and site.delete(picture)
    )

    assert list_named_files(backup) == keys
    assert all((backup / "media" / key).exists() for key in keys)


def test_a_new_file_that_is_deleted_directly_after_the_snapshot_causes_another_snapshot(
    site: OwnSite,
) -> None:
    """The warning about a lost file gives the test a moment between the snapshot and the copy."""
    lost = site.add_image()
    site.back_up()
    (site.media / lost.file_key).unlink()
    brief = site.add_image()
    Media.objects.filter(id=brief.id).update(id=1)  # comes after the lost one
    for key in brief.storage_keys:
        (site.media / key).unlink()

    backup = site.back_up(at_step=lambda line: "is missing" in line and Media(id=1).delete())

    assert list_named_files(backup) == set(lost.storage_keys)
    assert read_manifest(backup)["lost_files"] == 0


def test_a_file_that_was_half_written_at_first_is_copied_again(site: OwnSite) -> None:
    key, lost = site.add_image().file_key, site.add_image().file_key
    site.back_up()
    (site.media / lost).unlink()  # its warning comes after the first copy
    (site.media / key).write_bytes(b"pic")

    backup = site.back_up(
        at_step=lambda line: "is missing" in line and (site.media / key).write_bytes(b"picture")
    )

    assert (backup / "media" / key).read_bytes() == b"picture"
    call_command("restore", backup, "--check", verbosity=0)


def test_of_the_uploads_only_a_waiting_video_is_copied(site: OwnSite) -> None:
    (site.media / "uploads").mkdir()
    for name in ("video", "photo with its place"):
        (site.media / "uploads" / name).write_bytes(b"picture")
    Media.objects.filter(id=site.add_image().id).update(
        state=State.PROCESSING, upload_key="uploads/video", due_at=timezone.now()
    )

    assert [file.name for file in site.back_up().glob("media/uploads/*")] == ["video"]


def test_a_file_that_the_site_has_lost_stays_in_the_backups(site: OwnSite) -> None:
    key = site.add_image().file_key
    site.back_up()
    (site.media / key).unlink()

    backup = site.back_up("--keep=1")

    assert (backup / "media" / key).read_bytes() == b"picture"
    assert f"{key} is missing" in site.output.getvalue()


@pytest.mark.parametrize("damaged", [b"", b"\0\0cture"], ids=["truncated", "overwritten"])
def test_a_damaged_file_does_not_replace_its_good_copy(site: OwnSite, damaged: bytes) -> None:
    key = site.add_image(b"picture").file_key
    site.back_up()
    (site.media / key).write_bytes(damaged)

    site.back_up("--keep=1")
    backup = site.back_up("--keep=1")

    assert (backup / "media" / key).read_bytes() == b"picture"
    assert "so the backup takes it from" in site.output.getvalue()
    call_command("restore", backup, "--check", verbosity=0)


def test_a_truncated_file_without_a_good_copy_fails_the_backup(site: OwnSite) -> None:
    (site.media / site.add_image().file_key).write_bytes(b"pic")

    with pytest.raises(CommandError, match="has lost 1 media file,"):
        site.back_up()

    assert "has 3 bytes in place of 7" in site.output.getvalue()


def test_a_site_continues_its_backups_beside_a_newer_one_of_another(site: OwnSite) -> None:
    """As after `init` and a night's backup on a new server, and then a restore."""
    site.back_up()
    other = site.back_up()
    change_manifest(other, identity={"site_id": "another", "migrated_at": ""})

    assert [other, site.back_up("--keep=1")] == list_backups(site.backups)


def test_an_interrupted_restore_stops_the_audit_and_shows_in_doctor(
    site: OwnSite, settings: Settings, tmp_path: Path
) -> None:
    settings.DATA_DIR = tmp_path
    assert list(check_restore()) == []
    data_lock.find_marker().write_text("{}")

    with pytest.raises(CommandError, match="was interrupted"):
        call_command("audit", "--repair")

    assert next(check_restore()).is_problem


def test_a_backup_that_lacks_a_file_fails_and_prunes_nothing(site: OwnSite) -> None:
    site.back_up()
    (site.media / site.add_image().file_key).unlink()

    with pytest.raises(CommandError, match="has lost 1 media file,"):
        site.back_up("--keep=1")

    assert len(list_backups(site.backups)) == 2


def test_an_empty_media_folder_is_refused(site: OwnSite) -> None:
    site.add_image()
    shutil.rmtree(site.media)

    with pytest.raises(CommandError, match="check MEDIA_DIR"):
        site.back_up()

    assert list_backups(site.backups) == []


def test_another_sites_media_folder_is_refused(site: OwnSite) -> None:
    (site.media / "site-id").write_text("another")

    with pytest.raises(CommandError, match=r"belongs to another site .* adopt storage`"):
        site.back_up()

    assert not site.backups.exists()


@pytest.mark.parametrize(
    "earlier",
    [
        {"identity": {"site_id": "another", "migrated_at": "2026-01-01 00:00:00"}},
        {"databases": {"default": {"vendor": "postgresql", "schema": "", "migrations": []}}},
    ],
    ids=["another site", "this site on PostgreSQL"],
)
def test_a_folder_of_other_backups_is_refused(site: OwnSite, earlier: dict[str, object]) -> None:
    other = site.back_up()
    change_manifest(other, **earlier)

    with pytest.raises(CommandError, match="holds backups of another site"):
        site.back_up("--keep=1")

    assert list_backups(site.backups) == [other]


def test_a_site_that_has_got_its_id_continues_its_backups(site: OwnSite) -> None:
    first = site.back_up()
    change_manifest(first, identity=read_manifest(first)["identity"] | {"site_id": None})

    assert [site.back_up("--keep=1")] == list_backups(site.backups)


def test_pruning_deletes_only_the_sites_old_backups(site: OwnSite) -> None:
    first, second = site.back_up(), site.back_up()
    others = [site.backups / name for name in ("2001-01-01T000000Z", "2002 notes", "2003")]
    for folder in others:
        folder.mkdir()
    of_another_site = shutil.copytree(first, site.backups / "2004-01-01T000000Z")
    change_manifest(of_another_site, identity={"site_id": "another", "migrated_at": ""})

    third = site.back_up("--keep=2")

    assert list_backups(site.backups) == [*others, of_another_site, second, third]


def test_a_backup_is_the_newest_even_if_the_clock_was_set_back(site: OwnSite) -> None:
    site.back_up().rename(site.backups / "2999-01-01T000000Z")

    site.back_up("--keep=1")

    assert [backup.name for backup in list_backups(site.backups)] == ["2999-01-01T000001Z"]


def test_a_second_backup_at_the_same_time_is_refused(site: OwnSite) -> None:
    site.backups.mkdir()

    with folders.lock_for_writing(site.backups), pytest.raises(CommandError, match="wait for it"):
        site.back_up()


def test_a_full_disk_leaves_the_earlier_backup_and_nothing_else(
    site: OwnSite, monkeypatch: pytest.MonkeyPatch
) -> None:
    first = site.back_up()
    full = SimpleNamespace(total=10**9, free=10**6)

    def fill_disk(line: str) -> None:
        if "Copying the SQLite" in line:
            monkeypatch.setattr(shutil, "disk_usage", lambda _: full)

    with pytest.raises(CommandError, match=r"No space left on device; .* no backup was made"):
        site.back_up("--keep=1", at_step=fill_disk)

    assert {path.name for path in site.backups.iterdir()} == {first.name, ".backup-lock"}


def test_a_folder_inside_the_media_folder_is_refused(site: OwnSite) -> None:
    with pytest.raises(CommandError, match="inside the media folder"):
        call_command("backup", site.media / "files/backups")


def test_a_missing_database_is_refused_and_not_created(
    site: OwnSite, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as patch:
        patch.setitem(connection.settings_dict, "NAME", str(tmp_path / "db.sqlite3"))
        with pytest.raises(CommandError, match="is missing or empty"):
            site.back_up()

    assert not (tmp_path / "db.sqlite3").exists()


def test_it_says_that_a_bucket_is_not_copied(site: OwnSite, settings: Settings) -> None:
    site.add_image()
    settings.S3_BUCKET = "test-pictures"

    backup = site.back_up()

    assert "in the bucket test-pictures are NOT in this backup" in site.output.getvalue()
    assert not (backup / "media").exists()
