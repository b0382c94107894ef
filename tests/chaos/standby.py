"""A PostgreSQL standby that replicates the deployment's primary."""

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path

from deploy.local.conditions import wait_until
from deploy.services.launching import BASE_ENVIRONMENT
from deploy.services.servers import Ports, Server, list_servers
from tests.chaos.deployment import Deployment
from tests.chaos.site import START_SECONDS
from tests.support.plugins.programs import require_program
from tests.support.servers.components import Component, server_component
from tests.support.servers.own_postgres import postgres_url

NAME = "standby"


@dataclass(frozen=True)
class Standby:
    component: Component
    url: str
    primary: Deployment

    def start(self) -> None:
        """Starts the standby, and waits until it replicates."""
        self.component.start()
        wait_until(lambda: self.state() == "async", START_SECONDS)

    def state(self) -> str | None:
        """Returns its replication state on the primary, or None if it does not replicate."""
        rows = self.primary.query(
            f"SELECT sync_state FROM pg_stat_replication WHERE application_name = '{NAME}'"
            " AND state = 'streaming'"
        )
        return str(rows[0][0]) if rows else None

    def set_synchronous_standby(self, acknowledged_by: str) -> None:
        """Makes commits wait for the named standby. An empty name makes them asynchronous."""
        self.primary.execute(f"ALTER SYSTEM SET synchronous_standby_names = '{acknowledged_by}'")
        self.primary.execute("SELECT pg_reload_conf()")
        if acknowledged_by:
            wait_until(lambda: self.state() == "sync", START_SECONDS)

    def promote(self) -> None:
        """Promotes the standby, and waits until it accepts writes."""
        promoted_site = replace(
            self.primary, targets=replace(self.primary.targets, postgres_url=self.url)
        )
        assert promoted_site.query("SELECT pg_promote()") == [(True,)]


@contextmanager
def standby_of(deployment: Deployment) -> Iterator[Standby]:
    """Runs a standby as in docs/operations/outages.md, on the port in DATABASE_URL."""
    folder = deployment.folder / NAME
    folder.mkdir()
    server_ports = Ports(postgres=deployment.standby_port)
    [server] = [
        s
        for s in list_servers(folder, clone=folder, server_ports=server_ports)
        if s.name == "postgres"
    ]
    _copy(deployment, server)
    standby = Standby(
        server_component(server, folder), postgres_url(deployment.standby_port), deployment
    )
    try:
        standby.start()
        yield standby
    finally:
        standby.component.end()
        shutil.rmtree(folder)


def _copy(deployment: Deployment, server: Server) -> None:
    command = server.command()
    data = Path(command[command.index("-D") + 1])
    data.parent.mkdir()
    if server.user is not None:
        shutil.chown(data.parent, server.user, server.group)
    source = f"{deployment.targets.postgres_url}?application_name={NAME}"
    options = ["--write-recovery-conf", "--checkpoint=fast", "--no-sync"]
    subprocess.run(
        [require_program("pg_basebackup"), f"--dbname={source}", f"--pgdata={data}", *options],
        cwd="/",
        env=BASE_ENVIRONMENT,
        user=server.user,
        group=server.group,
        extra_groups=None if server.user is None else [],
        check=True,
    )
