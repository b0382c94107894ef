import compileall
import subprocess
import sys

import pytest

from benchmarks import command
from benchmarks.peers import venvs
from benchmarks.rows import MAIN_ROW_NAMES, ROWS
from tests.support.commands import ROOT


@pytest.mark.parametrize(
    ("module", "words"),
    [
        ("benchmarks", ["feed", "post", "`main`", "--profile"]),
        ("benchmarks.peers", ["home", "stream", "feed page", "fan-out"]),
    ],
)
def test_the_help_names_what_can_be_measured(module: str, words: list[str]) -> None:
    arguments = [sys.executable, "-m", module, "--help"]
    answer = subprocess.run(arguments, cwd=ROOT, capture_output=True, text=True, check=True)

    assert [word for word in words if word not in answer.stdout] == []


def test_main_chooses_exactly_its_rows_in_the_usual_order() -> None:
    rows = command.choose_rows(["main"])

    assert {row.name for row in rows} == set(MAIN_ROW_NAMES)
    assert rows == [row for row in ROWS if row in rows]


def test_main_combines_with_other_rows_and_repeats_none() -> None:
    rows = command.choose_rows(["main", "feed", "search"])

    assert sorted(row.name for row in rows) == sorted([*MAIN_ROW_NAMES, "search"])


def test_only_the_main_rows_and_growth_and_the_judged_queries_have_gates() -> None:
    gated_names = {row.name for row in ROWS if row.gate is not None}

    assert gated_names == {*MAIN_ROW_NAMES, "growth", "ndcg", "ndcg_held_out"}


def test_no_row_or_group_is_called_main() -> None:
    assert "main" not in {row.group for row in ROWS}


def test_the_command_accepts_main_and_refuses_an_unknown_name(
    capsys: pytest.CaptureFixture[str],
) -> None:
    with pytest.raises(SystemExit):
        command.main(["main", "mian"])

    assert "no such row: mian (rows: main, " in capsys.readouterr().err


def test_the_peers_code_compiles() -> None:
    for peer in ("home_timeline", "stream_framework"):
        assert compileall.compile_dir(venvs.FOLDER / peer, quiet=1, force=True)
