"""The API guide names the files of an export."""

import re

from django.conf import settings

from archives.writing.sections import SECTIONS
from archives.writing.tables import TABLES

GUIDE = (settings.BASE_DIR / "docs/api/archives.md").read_text()


def test_the_guide_lists_exactly_the_sections_of_an_export() -> None:
    table = GUIDE.partition("| Topic | Sections |")[2].partition("\n\n")[0]

    assert sorted(re.findall(r"`(\w+)`", table)) == sorted(part.name for part in SECTIONS)


def test_the_guide_lists_exactly_the_csv_files_of_an_export() -> None:
    listed = set(re.findall(r"`(\w+\.csv)`", GUIDE))

    assert listed == {table.file_name for table in TABLES.values()}
