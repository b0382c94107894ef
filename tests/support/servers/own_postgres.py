"""A PostgreSQL server for one test."""

import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.services.servers import DATABASE, PASSWORD, USER, Ports, list_servers
from tests.support.plugins.programs import require_program
from tests.support.servers.components import server_component


@contextmanager
def run_postgres() -> Iterator[int]:
    """Runs the server, and yields its port."""
    require_program("postgres")
    folder = Path(tempfile.mkdtemp(prefix="microblog-postgres-", dir="/var/tmp"))
    folder.chmod(0o755)  # lets PostgreSQL's user enter the folder
    server_ports = Ports(postgres=ports.find_free())
    [server] = [
        candidate
        for candidate in list_servers(folder, clone=folder, server_ports=server_ports)
        if candidate.name == "postgres"
    ]
    component = server_component(server, folder)
    try:
        component.start()
        wait_until(server.is_ready, seconds=60)
        yield server_ports.postgres
    finally:
        component.end()
        shutil.rmtree(folder, ignore_errors=True)


def postgres_url(*ports: int) -> str:
    hosts = ",".join(f"127.0.0.1:{port}" for port in ports)
    return f"postgres://{USER}:{PASSWORD}@{hosts}/{DATABASE}"
