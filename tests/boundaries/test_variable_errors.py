"""An error names the variable that has caused it, and that variable's file."""

from pathlib import Path

import pytest

from tests.support.commands import run


def fail(folder: Path, line: str, command: str = "doctor", **environment: str) -> str:
    (folder / ".env").write_text(f"{line}\n")
    environment |= {"ENV_FILE": str(folder / ".env"), "DATA_DIR": str(folder)}
    result = run("manage.py", command, environment=environment)
    assert result.returncode == 1
    return (result.stdout + result.stderr).replace(f"{folder}/", "").strip()


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("REGISTRATION=opne", "REGISTRATION in .env must be one of: open, approval, closed"),
        ("MEMBERS_ONLY=maybe", "MEMBERS_ONLY in .env must be on or off"),
        ("TWEET_LENGTH=long", "TWEET_LENGTH in .env must be a whole number"),
        ("FEDERATION_MEDIA_GB=nan", "FEDERATION_MEDIA_GB in .env must be a finite number"),
        ("BROADCAST_GAP_SECONDS=1", "BROADCAST_GAP_SECONDS in .env: must be from 2 to 3600"),
    ],
)
def test_doctor_fails_with_one_sentence(tmp_path: Path, line: str, message: str) -> None:
    assert fail(tmp_path, line) == message


def test_the_file_is_not_blamed_for_a_value_of_the_shell(tmp_path: Path) -> None:
    assert fail(tmp_path, "PUSH=on", PUSH="maybe") == "PUSH must be on or off"


@pytest.mark.parametrize("command", ["doctor", "migrate_databases"])
def test_a_server_that_is_down_is_named_by_its_variable(tmp_path: Path, command: str) -> None:
    output = fail(tmp_path, "DATABASE_URL=postgres://127.0.0.1:1/microblog", command)

    assert "(see DATABASE_URL in .env)" in output
