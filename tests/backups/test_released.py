"""A backup that a release wrote restores in every later version, and the site is whole."""

from pathlib import Path

import pytest

from tests.backups.installations import Installation
from tests.formats.opening import assert_opens_intact, mark_long
from tests.formats.people import is_app
from tests.formats.responses import find_losses
from tests.formats.starting import serve
from tests.formats.stored import (
    BACKED_UP,
    BACKED_UP_ENV,
    WITH_CLUB,
    Vendor,
    find_time,
    read_credentials,
    read_responses,
    unpack_backup,
)
from tests.formats.using import OWN_ACCOUNT
from tests.formats.using_club import assert_club_opens_intact
from tests.formats.variables import CLUB_VARIABLES, NO_OUTGOING_REQUESTS, variables_of
from twitter_project import env_file

pytestmark = pytest.mark.slow

# The site's clock must not start before the time at which the restore has ended.
RESTORE_SECONDS = 180


def restore(
    folder: Path, format: int, vendor: Vendor, *options: str, url: str = "", club: bool = False
) -> Path:
    """Restores into a new installation, and returns its folder."""
    unpack_backup(format, vendor, folder / "backups", club=club)
    variables = CLUB_VARIABLES if club else variables_of(format)
    new = Installation(folder / "new", **NO_OUTGOING_REQUESTS, **variables)
    if url:
        new.variables["DATABASE_URL"] = url
    new.set_clock(format, vendor, club=club)

    new.succeed("restore", folder / "backups", *options, ENV_FILE=str(new.env))

    assert env_file.read(new.env).items() >= BACKED_UP_ENV.items()
    return new.folder


@pytest.mark.demo
@pytest.mark.parametrize("format", mark_long(BACKED_UP))
def test_a_backup_of_sqlite_restores(format: int, tmp_path: Path) -> None:
    site = restore(tmp_path, format, "sqlite", "--keep-sessions")

    assert_opens_intact(site, format, "sqlite", later=RESTORE_SECONDS, is_restored=True)


@pytest.mark.real
@pytest.mark.long
@pytest.mark.parametrize("vendor", ["postgresql", "sqlite"])
@pytest.mark.parametrize("format", BACKED_UP)
def test_a_backup_restores_into_postgresql(
    format: int, vendor: Vendor, empty_postgresql: str, tmp_path: Path
) -> None:
    site = restore(tmp_path, format, vendor, "--keep-sessions", url=empty_postgresql)

    assert_opens_intact(
        site, format, vendor, url=empty_postgresql, later=RESTORE_SECONDS, is_restored=True
    )


@pytest.mark.demo
@pytest.mark.long
@pytest.mark.parametrize("format", BACKED_UP)
def test_an_ordinary_restore_signs_the_apps_out_and_keeps_the_rest(
    format: int, tmp_path: Path
) -> None:
    folder = restore(tmp_path, format, "sqlite")
    answers = read_responses(format, "sqlite")
    lasting = [old for old in answers if not is_app(old.name) and old.path != "/users/me/apps"]
    tokens = read_credentials(format, "sqlite").tokens
    at = find_time(format, "sqlite") + RESTORE_SECONDS

    with serve(folder, at=at, **variables_of(format)) as site:
        site.use_tokens(tokens)
        assert {site.ask(app, "GET", OWN_ACCOUNT).status_code for app in tokens} == {401}
        assert find_losses(site, lasting, format=format) == []


@pytest.mark.demo
@pytest.mark.long
@pytest.mark.parametrize("format", WITH_CLUB)
def test_a_backup_of_the_club_restores(format: int, tmp_path: Path) -> None:
    site = restore(tmp_path, format, "sqlite", club=True)

    assert_club_opens_intact(site, format, "sqlite", later=RESTORE_SECONDS)


@pytest.mark.real
@pytest.mark.long
@pytest.mark.parametrize("vendor", ["postgresql", "sqlite"])
@pytest.mark.parametrize("format", WITH_CLUB)
def test_a_backup_of_the_club_restores_into_postgresql(
    format: int, vendor: Vendor, empty_postgresql: str, tmp_path: Path
) -> None:
    site = restore(tmp_path, format, vendor, url=empty_postgresql, club=True)

    assert_club_opens_intact(site, format, vendor, url=empty_postgresql, later=RESTORE_SECONDS)
