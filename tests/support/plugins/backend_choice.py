"""A pytest plugin that chooses real servers or embedded backends before Django's settings load.

A run that asks for tests of the real servers, by a path or by `-m`, gets them. Any other run gets
embedded backends. `--ds` and DJANGO_SETTINGS_MODULE take precedence.
"""

import os
from collections.abc import Iterator, Sequence
from itertools import chain, combinations
from pathlib import Path

import pytest
from _pytest.mark.expression import Expression

from deploy.runs import REAL_FOLDERS, ROOT

# Tests with one of these marks need the real servers.
REAL_MARKS = frozenset({"real", "integration", "e2e"})
# Every test in these folders has such a mark.
_REAL_FOLDERS = [ROOT / "tests" / name for name in REAL_FOLDERS]


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config, args: list[str]) -> None:
    options = early_config.known_args_namespace
    if options.ds or os.environ.get("DJANGO_SETTINGS_MODULE"):  # noqa: TID251 before Django starts
        return
    if needs_real(early_config.invocation_params.dir, options.file_or_dir, options.markexpr):
        args.insert(0, "--ds=settings.test")


def needs_real(folder: Path, arguments: Sequence[str], expression: str = "") -> bool:
    """Returns whether `pytest <arguments> -m <expression>` in `folder` needs the real servers."""
    paths = [folder / argument.partition("::")[0] for argument in arguments] or [folder]
    return _selects_only_real(expression) or any(
        path.resolve().is_relative_to(real) for path in paths for real in _REAL_FOLDERS
    )


def _selects_only_real(expression: str) -> bool:
    """Returns whether the expression matches only tests that have one of REAL_MARKS."""
    try:
        compiled = Expression.compile(expression or "not none")
    except SyntaxError:  # pytest reports it later
        return False
    return not any(
        compiled.evaluate(lambda name, /, _marks=marks, **_: name in _marks)
        for marks in _subsets(compiled.idents() - REAL_MARKS)
    )


def _subsets(names: frozenset[str]) -> Iterator[tuple[str, ...]]:
    return chain.from_iterable(combinations(names, size) for size in range(len(names) + 1))
