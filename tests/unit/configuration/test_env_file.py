"""Commands read the installation's `.env`."""

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.core.exceptions import ImproperlyConfigured
from django.core.management import CommandError

from twitter_project import env_file, folders

OF_A_SITE = "DJANGO_SETTINGS_MODULE=twitter_project.settings.prod\nSITE_NAME='My site'\n"


@pytest.fixture
def variables(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Iterator[dict[str, str]]:
    """The environment of a command in the clone `tmp_path`."""
    monkeypatch.setattr(folders, "BASE_DIR", tmp_path)
    monkeypatch.setattr(env_file, "_loaded_file", None)
    with monkeypatch.context() as during_the_test:
        empty: dict[str, str] = {}
        during_the_test.setattr(os, "environ", empty)
        yield empty


def test_the_file_is_read_and_set_variables_win(variables: dict[str, str], tmp_path: Path) -> None:
    (tmp_path / ".env").write_text(f"{OF_A_SITE}PORT=1\n")
    variables["PORT"] = "2"

    env_file.load()

    assert (variables["SITE_NAME"], variables["PORT"]) == ("My site", "2")
    assert variables["DJANGO_SETTINGS_MODULE"] == "twitter_project.settings.prod"
    assert env_file.loaded() == tmp_path / ".env"


def test_an_installed_copy_reads_the_file_in_its_data_folder(
    variables: dict[str, str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(folders, "IS_CHECKOUT", False)
    variables["DATA_DIR"] = str(tmp_path / "data")

    assert env_file.path() == tmp_path / "data/.env"


def test_the_file_of_compose_is_not_read(variables: dict[str, str], tmp_path: Path) -> None:
    (tmp_path / ".env").write_text("SECRET_KEY=x\n# DJANGO_SETTINGS_MODULE=a\nPASSED_ON\n")

    env_file.load()

    assert "SECRET_KEY" not in variables


@pytest.mark.parametrize(("named", "site_name"), [("other", "Other"), ("", None)])
def test_env_file_names_another_file_or_none(
    variables: dict[str, str], tmp_path: Path, named: str, site_name: str | None
) -> None:
    (tmp_path / ".env").write_text(OF_A_SITE)
    (tmp_path / "other").write_text("SITE_NAME=Other")
    variables["ENV_FILE"] = named and str(tmp_path / named)

    env_file.load()

    assert variables.get("SITE_NAME") == site_name


def test_a_named_file_must_exist(variables: dict[str, str], tmp_path: Path) -> None:
    variables["ENV_FILE"] = str(tmp_path / "typo")

    with pytest.raises(ImproperlyConfigured, match=r"ENV_FILE: can't read .*typo"):
        env_file.load()


def test_an_unreadable_file_stops_a_command_unless_it_has_its_settings(
    variables: dict[str, str], tmp_path: Path
) -> None:
    (tmp_path / ".env").write_bytes(OF_A_SITE.encode("utf-16"))

    with pytest.raises(ImproperlyConfigured, match="UTF-8"):
        env_file.load()
    variables["DJANGO_SETTINGS_MODULE"] = "twitter_project.settings.prod"
    env_file.load()

    assert env_file.loaded() is None


def test_a_file_from_a_windows_editor_is_read(tmp_path: Path) -> None:
    (tmp_path / ".env").write_bytes("\ufeffA=1\r\nexport B='ä b' # why\r\n".encode())

    assert env_file.read(tmp_path / ".env") == {"A": "1", "B": "ä b"}


def test_a_malformed_line_is_named_without_its_secret(tmp_path: Path) -> None:
    (tmp_path / ".env").write_text("A=1\n\n\nB='secret\n")

    with pytest.raises(
        ImproperlyConfigured, match=r"\.env: line 4 must have the form NAME=value or .{12}$"
    ):
        env_file.read(tmp_path / ".env")


@pytest.mark.parametrize(
    "value", ["", "a/b+c=", "Tea & Co #1", "${HOME} `id`", 'Bob\'s "site"', "a\\nb\\", "茶"]
)
def test_a_shell_and_the_reader_get_the_value_that_was_written(tmp_path: Path, value: str) -> None:
    file = tmp_path / ".env"
    file.write_text(env_file.render({"A": value, "B": "it's"}))

    in_shell = subprocess.check_output(["sh", "-c", f'. {file}; printf %s "$A"'], text=True)

    assert in_shell == value
    assert env_file.read(file) == {"A": value, "B": "it's"}


def test_a_value_that_they_would_read_differently_is_refused() -> None:
    with pytest.raises(ImproperlyConfigured, match=r"^SITE_NAME: "):
        env_file.render({"SITE_NAME": "Bob's $5 site"})


def test_the_tests_and_their_processes_read_no_file() -> None:
    assert os.environ["ENV_FILE"] == ""  # noqa: TID251


def test_a_line_that_only_systemd_reads_does_not_stop_the_service(
    variables: dict[str, str], tmp_path: Path
) -> None:
    (tmp_path / ".env").write_text(f'EMAIL_FROM="Tea" <tea@example.com>\n{OF_A_SITE}')
    variables["DJANGO_SETTINGS_MODULE"] = "twitter_project.settings.prod"

    env_file.load()

    assert variables["SITE_NAME"] == "My site"


def test_root_is_kept_from_the_site_of_another_user(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    if os.geteuid() == 0:
        os.chown(tmp_path, 65534, -1)
    monkeypatch.setattr(os, "geteuid", lambda: 0)

    with pytest.raises(CommandError, match="sudo -u"):
        folders.refuse_root(tmp_path / "var")
