"""PgBouncer in transaction mode, in front of the tests' PostgreSQL."""

import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.stack import pgbouncer
from tests.support.plugins.programs import need_default_servers, require_program


@contextmanager
def pgbouncer_running() -> Iterator[int]:
    """Yields its port."""
    need_default_servers()
    port = ports.find_free()
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        pgbouncer.configure(folder, port)
        command = [require_program("pgbouncer"), folder / "pgbouncer.ini"]
        pooler = stack.enter_context(subprocess.Popen(command, stderr=subprocess.DEVNULL))
        stack.callback(pooler.kill)
        wait_until(lambda: ports.accepts_connections(port))
        yield port
