"""`restore` chooses a backup and verifies it before it touches anything."""

import hashlib
import json
import re
import shutil
from collections.abc import Callable
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command

from tests.backups.conftest import OwnSite
from tests.backups.installations import read_manifest

pytestmark = pytest.mark.demo

FILES = ["manifest.json", "SHA256SUMS", "databases/*", "media/files/*/*", "secrets/keys.json"]


def check(folder: Path, *options: str) -> str:
    output = StringIO()
    call_command("restore", folder, *options or ["--check"], stdout=output)
    return output.getvalue()


def truncate(file: Path) -> None:
    file.write_bytes(file.read_bytes()[: file.stat().st_size // 2])


def change_manifest(backup: Path, **values: object) -> None:
    """With a matching checksum."""
    text = json.dumps(read_manifest(backup) | values)
    (backup / "manifest.json").write_text(text)
    lines = (backup / "SHA256SUMS").read_text().splitlines(keepends=True)[:-1]
    lines.append(f"{hashlib.sha256(text.encode()).hexdigest()}  manifest.json\n")
    (backup / "SHA256SUMS").write_text("".join(lines))


@pytest.mark.parametrize("pattern", FILES)
@pytest.mark.parametrize("damage", [truncate, Path.unlink])
def test_a_damaged_file_is_named(
    site: OwnSite, pattern: str, damage: Callable[[Path], None]
) -> None:
    site.add_image()
    file = next(site.back_up().glob(pattern))
    damage(file)

    with pytest.raises(CommandError, match=f"damaged or incomplete: {re.escape(str(file))} "):
        check(site.backups)


def test_a_list_that_lacks_a_line_is_refused(site: OwnSite) -> None:
    key = site.add_image().file_key
    sums = site.back_up() / "SHA256SUMS"
    sums.write_text(re.sub(f".*{key}\n", "", sums.read_text()))

    with pytest.raises(CommandError, match="SHA256SUMS does not list all files"):
        check(site.backups)


@pytest.mark.parametrize("name", ["../outside", "media/../../outside", "{outside}", "media/link"])
def test_a_name_that_leaves_the_backup_is_refused(site: OwnSite, name: str) -> None:
    key = site.add_image(b"picture").file_key
    backup, outside = site.back_up(), site.backups / "outside"
    outside.write_bytes(b"picture")
    (backup / "media/link").symlink_to(outside)
    listed = (backup / "SHA256SUMS").read_text()
    (backup / "SHA256SUMS").write_text(listed.replace(f"media/{key}", name.format(outside=outside)))

    with pytest.raises(CommandError, match=r"names no file of the backup|symbolic link"):
        check(site.backups)


def test_the_newest_backup_is_chosen_unless_another_is_named(site: OwnSite) -> None:
    first, second = site.back_up(), site.back_up()
    shutil.copytree(second, site.backups / ".unfinished-backup")

    assert str(second) in check(site.backups)
    assert str(first) in check(site.backups, "--check", f"--backup={first.name}")
    assert str(first) in check(first)
    assert re.findall(r"(?m)^\S+", check(site.backups, "--list")) == [first.name, second.name]


def test_an_unfinished_backup_is_refused(site: OwnSite) -> None:
    site.back_up().rename(site.backups / ".unfinished-backup")

    with pytest.raises(CommandError, match="unfinished-backup was never finished"):
        check(site.backups)


def test_backups_of_several_sites_need_a_choice(site: OwnSite) -> None:
    first, _ = site.back_up(), site.back_up()
    change_manifest(first, identity={"site_id": "another", "migrated_at": ""})

    with pytest.raises(CommandError, match="several sites"):
        check(site.backups)


def test_a_newer_format_is_refused(site: OwnSite) -> None:
    change_manifest(site.back_up(), format=2)

    with pytest.raises(CommandError, match="a newer version wrote"):
        check(site.backups)


def test_a_folder_without_backups_is_refused(tmp_path: Path) -> None:
    with pytest.raises(CommandError, match="holds no backup"):
        check(tmp_path)
