import json
from collections.abc import Callable, Iterator
from pathlib import Path
from subprocess import PIPE, Popen

import pytest

from tests.support.commands import ROOT, make_command
from tests.support.servers.serving import QUICK_BCRYPT, Server, start

# Imports production's settings with these variables. Returns "started", or the error's first line.
StartProduction = Callable[[dict[str, str]], str]


@pytest.fixture(scope="module")
def start_production() -> Iterator[StartProduction]:
    """Yields a function that loads the production settings with the given environment."""
    command = make_command("-m", "tests.boundaries.production")
    with Popen(command, cwd=ROOT, stdin=PIPE, stdout=PIPE, text=True) as process:

        def start_production(environment: dict[str, str]) -> str:
            print(json.dumps(environment), file=process.stdin, flush=True)
            return process.stdout.readline().strip()

        yield start_production


@pytest.fixture(scope="session")
def served(tmp_path_factory: pytest.TempPathFactory, demo_data: Path) -> Iterator[Server]:
    """Yields the server of `make run` with demo data, once it has printed its `curl` example."""
    server = start("serve", tmp_path_factory.mktemp("served"), copy_of=demo_data, **QUICK_BCRYPT)
    try:
        server.process.wait_until(lambda: server.process.find_in_log(r"(curl .+)\n"))
        yield server
    finally:
        server.process.terminate()
        assert server.process.wait() == 0
