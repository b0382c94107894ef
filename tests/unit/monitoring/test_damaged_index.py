"""A damaged file of the embedded search index in /ready, `doctor` and `rebuild_search`."""

import sqlite3
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from io import StringIO
from pathlib import Path

import pytest
from django.core.management import call_command
from django.test import Client
from pytest_django import Settings

from accounts.models import User
from common.errors import Unavailable
from search.backends.sqlite import SqliteIndex
from search.index import Index, Position, current_hour, index
from search.indexing import pairing
from search.parsing.query import parse
from tests.support.factories import TweetFactory
from tests.support.features.search import document
from tests.support.fixture_types import SignIn
from upkeep import probes
from upkeep.doctor.search_index import check_search_index

pytestmark = pytest.mark.django_db(transaction=True)

Damage = Callable[[Path], None]
PAGE_BYTES = 4096


@pytest.fixture
def path(settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Path]:
    """Returns the file of an index that has 300 documents about snow."""
    path = tmp_path / "search.sqlite3"
    settings.ELASTICSEARCH_URL = None
    settings.SEARCH_INDEX = {"BACKEND": "search.backends.sqlite.SqliteIndex", "path": str(path)}
    settings.PROBES = {"search": {"BACKEND": "upkeep.probes.embedded_search"}}
    monkeypatch.setattr(probes, "DEADLINE_SECONDS", 30.0)
    index.cache_clear()
    for each in (index(), index().restricted):
        each.write(document(number, f"snow {number}") for number in range(1, 301))
    pairing.adopt()
    yield path
    probes.reset()
    index.cache_clear()


def overwrite(path: Path, start: int, end: int | None = None) -> None:
    with closing(sqlite3.connect(path)) as database:
        database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    content = bytearray(path.read_bytes())
    content[start:end] = b"\xff" * len(content[start:end])
    path.write_bytes(content)


def overwrite_end(path: Path) -> None:
    overwrite(path, -8 * PAGE_BYTES)


def overwrite_header(path: Path) -> None:
    overwrite(path, 0, PAGE_BYTES)


def overwrite_restricted(path: Path) -> None:
    overwrite_end(path.with_stem("search-restricted"))


def overwrite_words(path: Path) -> None:
    """Damages the list of words, and leaves the file's pages valid."""
    with closing(sqlite3.connect(path)) as database, database:
        database.execute("UPDATE words_data SET block = x'ffffffffffffffffff' WHERE id > 10")


each_damage = pytest.mark.parametrize(
    "damage", [overwrite_end, overwrite_header, overwrite_restricted, overwrite_words]
)


def search(searched: Index, text: str) -> list[int]:
    page = searched.search(parse(text), position=Position(hour=current_hour()), limit=10)
    return [int(hit.key) for hit in page.hits]


def ask_ready() -> tuple[str, str]:
    probes.reset()
    response = Client().get("/ready").json()
    return response["status"], response["parts"]["search"]


def list_remedies() -> list[str]:
    with ThreadPoolExecutor(1) as command:  # a command has no pages of the file in its cache
        findings = command.submit(lambda: list(check_search_index())).result()
    return [finding.remedy for finding in findings if finding.is_problem]


def rebuild_search() -> str:
    output = StringIO()
    call_command("rebuild_search", stdout=output)
    return output.getvalue()


@each_damage
def test_ready_names_a_damaged_index(damage: Damage, path: Path) -> None:
    assert ask_ready() == ("ok", "ok")

    damage(path)

    assert ask_ready() == ("degraded", "down")


@each_damage
def test_doctor_gives_the_remedy(damage: Damage, path: Path) -> None:
    assert list_remedies() == []

    damage(path)

    assert list_remedies() == ["manage.py rebuild_search"]


def test_a_search_gets_503(path: Path, sign_in: SignIn, alice: User) -> None:
    overwrite_words(path)

    assert sign_in(alice).get("/search", {"q": "snow"}).status_code == 503


def test_ready_reports_damage_that_only_a_search_has_met(path: Path) -> None:
    with closing(sqlite3.connect(path)) as database, database:
        database.execute("DELETE FROM words_docsize")
    assert ask_ready() == ("ok", "ok")

    with pytest.raises(Unavailable):
        search(index(), "snow")

    assert ask_ready() == ("degraded", "down")
    assert list_remedies() == ["manage.py rebuild_search"]


@each_damage
def test_the_running_site_uses_the_rebuilt_index(damage: Damage, path: Path, alice: User) -> None:
    site = SqliteIndex(str(path))
    assert search(site, "snow")
    tweet = TweetFactory(user_id=alice.id, content="heron")
    damage(path)
    assert list_remedies()

    assert "1 tweets in the new search index" in rebuild_search()

    assert search(site, "heron") == [tweet.id]
    site.write([later := document(1, "egret")])
    assert search(index(), "egret") == [later.id]
    del site
    assert (ask_ready(), list_remedies()) == (("ok", "ok"), [])


def test_a_rebuild_finds_damage_that_nobody_has_met(path: Path) -> None:
    overwrite_end(path)
    index.cache_clear()

    assert "0 tweets in the new search index" in rebuild_search()


def test_a_rebuild_keeps_a_sound_file(path: Path) -> None:
    index().clear()

    assert rebuild_search() == "0 tweets in the new search index\n"


def test_a_deleted_file_is_no_longer_reported_as_damaged(path: Path) -> None:
    overwrite_end(path)
    assert list_remedies()

    for suffix in ("", "-wal", "-shm"):
        Path(f"{path}{suffix}").unlink(missing_ok=True)

    assert search(index(), "snow") == []
    assert list_remedies() == []
