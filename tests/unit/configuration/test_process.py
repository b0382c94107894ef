"""A process depends neither on the limits that it inherits nor on the build of its Python."""

import resource
from importlib.resources import files
from pathlib import Path

from tests.support.commands import run

SET_UP = "from twitter_project import command_line; command_line.set_up()"


def test_a_process_raises_its_limit_of_open_files(tmp_path: Path) -> None:
    hard_limit = min(4096, resource.getrlimit(resource.RLIMIT_NOFILE)[1])
    script = (
        f"from resource import *; setrlimit(RLIMIT_NOFILE, (256, {hard_limit})); {SET_UP}; "
        "print(getrlimit(RLIMIT_NOFILE)[0])"
    )

    result = run("-c", script, environment={"ENV_FILE": "", "DATA_DIR": str(tmp_path)})

    assert result.stdout == f"{hard_limit}\n"


def test_time_zones_come_from_the_pinned_package(tmp_path: Path) -> None:
    other_rules = (files("tzdata") / "zoneinfo/UTC").read_bytes()
    for name in ("Asia/Tokyo", "build/localtime"):
        (tmp_path / name).parent.mkdir()
        (tmp_path / name).write_bytes(other_rules)
    script = (
        f"{SET_UP}; from web.zones import *; "
        "print(read_time('2027-01-15T09:00', 'Asia/Tokyo'), 'build/localtime' in list_names())"
    )
    environment = {"ENV_FILE": "", "DATA_DIR": str(tmp_path), "PYTHONTZPATH": str(tmp_path)}

    assert run("-c", script, environment=environment).stdout == "2027-01-15 09:00:00+09:00 False\n"
