"""A deliberate break needs its upgrade step in the changelog."""

from pathlib import Path

import pytest

from tests.formats.stored import RELEASES
from tests.released.changelog import find_missing_steps
from tests.released.corrections import DELIBERATE_BREAKS

pytestmark = pytest.mark.embedded

BREAK = "variables > COLOUR: is gone"
CHANGELOG = """# Changelog

## Unreleased

- Remove `COLOUR` from `.env`.
- Remove `SIZE` from `.env`.

## 0.7.0 (2027-01-05)

- `COLOUR` is new.
"""


@pytest.mark.parametrize("name", DELIBERATE_BREAKS)
def test_the_changelog_has_the_step_of_each_deliberate_break(name: str) -> None:
    changelog = (Path(__file__).parents[2] / "CHANGELOG.md").read_text()

    problems = find_missing_steps(DELIBERATE_BREAKS[name], changelog, last_version=[*RELEASES][-1])

    assert list(problems) == []


@pytest.mark.parametrize(
    ("step", "problems"),
    [
        ("Remove `COLOUR` from `.env`.", []),
        ("Unset `COLOUR`.", [f"{BREAK}: CHANGELOG.md lacks its step above 0.7.0"]),
        ("`COLOUR` is new.", [f"{BREAK}: CHANGELOG.md lacks its step above 0.7.0"]),
        ("Remove `SIZE` from `.env`.", [f"{BREAK}: its step does not name COLOUR"]),
        ("", [f"{BREAK}: its step does not name COLOUR"]),
    ],
)
def test_a_step_names_the_break_and_is_newer_than_the_last_release(
    step: str, problems: list[str]
) -> None:
    assert list(find_missing_steps({BREAK: step}, CHANGELOG, last_version="0.7.0")) == problems
