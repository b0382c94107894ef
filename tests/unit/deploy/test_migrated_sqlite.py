"""The key under which the tests keep a migrated SQLite file."""

from pathlib import Path

import pytest

from tests.support.migrated_sqlite import hash_migrations

FILES = {
    "shop/migrations/0001_initial.py": "from shop import triggers\nfrom shop.indexes import Add\n",
    "shop/triggers.py": "",
    "shop/indexes.py": "",
    "shop/views.py": "",
}


@pytest.mark.parametrize(
    ("edited", "is_outdated"),
    [
        ("shop/migrations/0001_initial.py", True),
        ("shop/migrations/0002_new.py", True),
        ("shop/triggers.py", True),
        ("shop/indexes.py", True),
        ("shop/views.py", False),
    ],
)
def test_the_key_changes_with_the_migrations_and_what_they_import(
    tmp_path: Path, edited: str, is_outdated: bool
) -> None:
    folders = [tmp_path / "shop/migrations"]
    folders[0].mkdir(parents=True)
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    before = hash_migrations(folders, tmp_path)

    with (tmp_path / edited).open("a") as file:
        file.write("EDITED = True\n")

    assert (hash_migrations(folders, tmp_path) != before) is is_outdated
