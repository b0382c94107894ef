"""Messages name a command as the user typed it."""

from pathlib import Path

import pytest

from upkeep.program import find_program


@pytest.mark.parametrize(
    ("called", "program"),
    [
        ("manage.py", "manage.py"),
        ("/home/alice/microblog/manage.py", "manage.py"),
        ("/home/alice/.local/bin/microblog", "microblog"),
        ("/home/alice/.local/bin/microblog-2", "microblog-2"),
        ("/venv/lib/python3.11/site-packages/microblog/__main__.py", "microblog"),
        ("/venv/lib/python3.11/site-packages/pytest/__main__.py", "manage.py"),
    ],
)
def test_the_program_is_the_file_that_python_runs(called: str, program: str) -> None:
    assert find_program(Path(called)) == program
