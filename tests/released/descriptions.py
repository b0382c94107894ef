"""The descriptions of the interface: how each is made, stored and compared."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from tests.released import (
    compare_http,
    compare_inputs,
    describe_commands,
    describe_http,
    describe_mastodon,
    describe_variables,
)

_FOLDER = Path(__file__).parent / "description"


class Interface(NamedTuple):
    describe: Callable[[], dict[str, Any]]
    find_breaks: Callable[[Any, Any], Iterator[str]]  # called with (released, current)


INTERFACES = {
    "http": Interface(describe_http.describe, compare_http.find_breaks),
    "mastodon": Interface(describe_mastodon.describe, compare_http.compare_operations),
    "commands": Interface(describe_commands.describe, compare_inputs.find_breaks),
    "variables": Interface(describe_variables.describe, compare_inputs.find_breaks),
}


class _Dumper(yaml.SafeDumper):
    def ignore_aliases(self, data: Any) -> bool:
        return True


def write(folder: Path, *, commit: str) -> None:
    header = f"# Written by `python -m tests.released.make {commit}`. Do not edit.\n"
    for name, interface in INTERFACES.items():
        text = yaml.dump(interface.describe(), Dumper=_Dumper, default_flow_style=None, width=200)
        (folder / f"{name}.yaml").write_text(header + text)


def read_commit(name: str) -> str:
    """Returns the commit that the description's first line mentions."""
    return (_FOLDER / f"{name}.yaml").read_text().partition("`. Do not edit")[0].split()[-1]


def read_released(name: str) -> dict[str, Any]:
    text = (_FOLDER / f"{name}.yaml").read_text()
    return yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
