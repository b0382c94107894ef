"""`manage.py test`."""

import sys
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from pytest_django import Settings

from tests.support.commands import ROOT, run
from twitter_project.pytest_arguments import translate


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("", ""),
        ("feed", "ROOT/tests/unit/feed"),
        ("tests", "ROOT/tests"),
        ("tests.unit.feed", "ROOT/tests/unit/feed"),
        ("tests.unit.common.test_ids", "ROOT/tests/unit/common/test_ids.py"),
        ("tests.unit.common.test_ids.test_a", "ROOT/tests/unit/common/test_ids.py::test_a"),
        ("tests/unit/common/test_ids.py::test_a", "ROOT/tests/unit/common/test_ids.py::test_a"),
        ("tests.nowhere", "tests.nowhere"),
        ("-k feed -q feed", "-k feed -q ROOT/tests/unit/feed"),
        ("--failfast --noinput --keepdb --tag slow", "--exitfirst -m slow"),
        ("--settings=twitter_project.settings.test", "--ds twitter_project.settings.test"),
        ("--settings twitter_project.settings.test", "--ds twitter_project.settings.test"),
        ("-v 2", "--verbosity=1"),
        ("--verbosity=0", "--verbosity=-1"),
        ("-v --full", "-v --full"),
    ],
)
def test_djangos_labels_and_options_become_those_of_pytest(
    typed: str, meant: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(ROOT)

    assert translate(typed.split(), ROOT) == [
        word.replace("ROOT", str(ROOT)) for word in meant.split()
    ]


@pytest.mark.slow
def test_it_runs_pytest_on_the_test_settings_and_exits_with_its_status(tmp_path: Path) -> None:
    sample = tmp_path / "test_sample.py"
    sample.write_text("def test_passes(): pass\ndef test_fails(): assert False\n")
    options = ["-c", "pytest.ini", "-p", "no:cacheprovider", "--rootdir", str(tmp_path)]

    done = run("manage.py", "test", str(sample), *options, environment={"DATA_DIR": str(tmp_path)})

    assert done.returncode == 1, done.stderr
    assert "1 failed, 1 passed" in done.stdout
    assert "settings: settings.test_embedded" in done.stdout


def test_a_copy_without_tests_says_so(settings: Settings, tmp_path: Path) -> None:
    settings.BASE_DIR = tmp_path

    with pytest.raises(CommandError, match="this copy has no tests"):
        call_command("test", "--", "--version")


def test_a_missing_pytest_is_named_with_its_remedy(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "pytest", None)

    with pytest.raises(CommandError, match="pytest is not installed: run `make"):
        call_command("test", "--", "--version")
