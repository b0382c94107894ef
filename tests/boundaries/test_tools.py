"""The developer's tools: Makefile, pre-commit and the scripts of deploy/."""

import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.commands import ROOT, run
from tests.support.plugins.backend_choice import needs_real


def test_make_services_needs_the_standard_library_only() -> None:
    answer = subprocess.run(
        [sys.executable, "-S", "-m", "deploy.services", "--help"],
        cwd=ROOT, capture_output=True, text=True, check=False,
    )  # fmt: skip

    assert answer.returncode == 0, answer.stderr
    assert "PostgreSQL" in answer.stdout


def test_requirements_are_those_of_the_lock_and_pyproject() -> None:
    for name, options in {"base": ["--no-default-groups"], "dev": []}.items():
        export = [sys.executable, "-m", "uv", "export", "--quiet", "--offline", "--locked"]
        answer = subprocess.run(
            [*export, "--no-header", "--no-emit-project", *options],
            cwd=ROOT, capture_output=True, text=True, check=False,
        )  # fmt: skip

        assert answer.returncode == 0, "run make requirements"
        assert answer.stdout == (ROOT / f"requirements/{name}.txt").read_text(), name


@pytest.mark.parametrize(
    ("arguments", "expression", "is_real"),
    [
        (["tests/integration/"], "", True),
        (["tests/e2e/test_full_flow.py::test_follow_unfollow_updates_counts"], "", True),
        (["tests/unit", "tests/integration"], "", True),
        (["tests/unit"], "", False),
        ([], "", False),
        (["tests"], "not slow", False),
        ([], "integration", True),
        ([], "(integration or e2e) and not slow", True),
        ([], "slow", False),
        ([], "not integration", False),
        ([], "integration or slow", False),
        ([], "integration and", False),
    ],
)
def test_pytest_chooses_the_real_servers_for_tests_that_need_them(
    arguments: list[str], expression: str, is_real: bool
) -> None:
    assert needs_real(ROOT, arguments, expression) is is_real


def test_pytest_in_a_folder_of_the_real_servers_chooses_them() -> None:
    assert needs_real(ROOT / "tests/integration", [])


def test_a_server_that_is_down_ends_pytest_in_one_line() -> None:
    down = {"DATABASE_URL": "postgresql://test:test@127.0.0.1:1/test_db"}

    answer = run("-m", "pytest", "tests/integration/", "-v", environment=down)

    assert answer.returncode != 0
    assert answer.stdout.strip() == ""
    assert answer.stderr.strip() == (
        "ERROR: PostgreSQL at 127.0.0.1:1 is down; "
        "start the test servers with `make services` or docker-compose.test.yml"
    )


@pytest.mark.slow
def test_pytest_leaves_the_site_of_the_shell_alone(tmp_path: Path) -> None:
    site = {
        "USERS_GRPC": "127.0.0.1:1",
        "S3_BUCKET": "contest-media",
        "S3_ENDPOINT_URL": "http://127.0.0.1:1",
        "ACCOUNTS_DATABASE_URL": f"sqlite:///{tmp_path}/latest.sqlite3",
    }
    (tmp_path / "test_settings.py").write_text(
        "def test_it(settings):\n"
        "    assert not settings.S3_BUCKET and not any(settings.GRPC_TARGETS.values())\n"
        "    assert list(settings.DATABASES) == ['default']\n"
    )

    answer = run("-m", "pytest", "-c", "pytest.ini", str(tmp_path), environment=site)

    assert answer.returncode == 0, answer.stdout + answer.stderr


def test_pytest_says_why_it_selects_nothing() -> None:
    answer = run("-m", "pytest", "tests/unit/accounts/test_races.py")

    assert answer.returncode == pytest.ExitCode.NO_TESTS_COLLECTED
    assert re.search(r"left out because they need the real servers \(.+\): \d+\n", answer.stdout)


def test_tests_without_their_public_data_are_skipped_in_one_line(tmp_path: Path) -> None:
    files = ["tests/unit/common/text/test_mentions.py", "tests/unit/common/text/test_tags.py"]

    answer = run(
        *("-m", "pytest", *files, "-k", "twitter_text"),
        environment={"PUBLIC_DATA_DIR": str(tmp_path)},
    )

    assert answer.returncode == 0, answer.stdout
    assert re.findall(r"SKIPPED.+", answer.stdout) == [
        "SKIPPED [5] tests/support/samples/public_data.py:14: public test data is not here: "
        "PUBLIC_DATA_DIR names its folder"
    ]
