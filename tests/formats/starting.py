"""Starts the current code on the data of an earlier format."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.local import ports
from deploy.local.processes import Process
from tests.formats.people import SITE_URL, Site
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, Server

# The data has links and push endpoints that point to servers which must not be contacted.
NO_OUTGOING_REQUESTS = {"OUTGOING_DENY": "0.0.0.0/0,::/0"}


@contextmanager
def serve(folder: Path, *options: str, at: float, **environment: str) -> Iterator[Site]:
    """Runs `manage.py serve` on the data in `folder/var`, with a clock that starts at this time."""
    program = (sys.executable, "-m", "tests.formats.clock", str(at))
    port, data = ports.find_free(), folder / "var"
    overrides = {"DATA_DIR": str(data), "RATE_LIMITS": "off", "SITE_URL": SITE_URL}
    environment = EMBEDDED_BACKENDS_ENV | NO_OUTGOING_REQUESTS | overrides | environment
    words = ("serve", "--port", str(port), *options)
    process = Process(folder / "serve.log", *words, program=program, **environment)
    server = Server(process, f"http://127.0.0.1:{port}", data)
    try:
        server.wait_until_ready()
        yield Site(server.address)
    finally:
        process.terminate()
        process.wait()
