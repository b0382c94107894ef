"""Where programs are found, and what a test does without its program."""

from pathlib import Path

import pytest

from deploy.services import programs
from tests.support.plugins.programs import _skips_programs, require_program


@pytest.fixture(autouse=True)
def look_for_programs() -> None:
    """Undoes --without-programs, with which `make test APP=deploy` skips before it looks."""
    _skips_programs.set(False)


def add_program(path: Path) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.touch(mode=0o755)
    return path


@pytest.mark.parametrize("name", ["haproxy", "pgbouncer", "rabbitmq-server", "chromium"])
def test_a_program_on_path_comes_before_the_systems_and_the_caches(tools: Path, name: str) -> None:
    add_program(programs.get_folder(programs.DOWNLOAD_BY_PROGRAM[name]) / "bin" / name)
    on_path = add_program(tools / name)

    assert programs.find(name) == on_path


def test_postgres_tools_come_from_the_folder_of_the_server(tools: Path, tmp_path: Path) -> None:
    for name in ("initdb", "postgres", "psql"):
        add_program(tmp_path / "postgresql" / name)
    (tools / "initdb").symlink_to(tmp_path / "postgresql/initdb")
    add_program(tools / "psql")

    assert programs.find("psql") == tmp_path / "postgresql/psql"


def test_the_newest_chromium_of_playwright_is_found(
    tools: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PLAYWRIGHT_BROWSERS_PATH", str(tmp_path))
    add_program(tmp_path / "chromium_headless_shell-999/chrome-linux/headless_shell")
    newest = add_program(
        tmp_path
        / "chromium_headless_shell-1200/chrome-headless-shell-linux64/chrome-headless-shell"
    )

    assert programs.find("chromium") == newest


def test_a_test_without_its_program_is_skipped_with_the_remedy(tools: Path) -> None:
    with pytest.raises(pytest.skip.Exception, match=r"curl is missing: .*deploy\.services install"):
        require_program("curl")


@pytest.mark.parametrize("name", ["ip", "nft", "etcd", "patroni", "rabbitmq4"])
def test_a_missing_program_of_the_hosts_names_the_command_that_downloads_it(name: str) -> None:
    assert "`make hosts`" in programs.describe_missing(name)


def test_a_test_without_its_program_fails_in_ci(
    tools: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CI", "true")

    with pytest.raises((pytest.fail.Exception, pytest.skip.Exception), match="curl") as raised:
        require_program("curl")

    assert raised.type is pytest.fail.Exception
