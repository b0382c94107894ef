"""Starts the current code on the data of an earlier format."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.local import ports
from deploy.local.processes import Process
from tests.formats.people import SITE_URL, Site
from tests.formats.variables import NO_OUTGOING_REQUESTS
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, Server


def start(folder: Path, *words: str, at: float, **environment: str) -> Process:
    """Starts a command on the data in `folder/var`, with a clock that starts at this time."""
    program = (sys.executable, "-m", "tests.formats.clock", str(at))
    overrides = {"DATA_DIR": str(folder / "var"), "RATE_LIMITS": "off", "SITE_URL": SITE_URL}
    environment = EMBEDDED_BACKENDS_ENV | NO_OUTGOING_REQUESTS | overrides | environment
    return Process(folder / f"{words[0]}.log", *words, program=program, **environment)


@contextmanager
def serve(folder: Path, *options: str, at: float, **environment: str) -> Iterator[Site]:
    """Runs `manage.py serve` with the arguments of `start`."""
    port = ports.find_free()
    process = start(folder, "serve", "--port", str(port), *options, at=at, **environment)
    server = Server(process, f"http://127.0.0.1:{port}", folder / "var")
    try:
        server.wait_until_ready()
        yield Site(server.address)
    finally:
        process.terminate()
        process.wait()
