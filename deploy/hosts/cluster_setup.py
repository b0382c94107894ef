"""Sets up the cluster with the one-time steps of docs/operations/several-hosts.md.

`python -m deploy.hosts.cluster_setup` runs inside the namespaces, where it can reach the hosts.
"""

import sys
from contextlib import suppress

import boto3  # type: ignore[import-untyped]
from botocore.exceptions import BotoCoreError, ClientError  # type: ignore[import-untyped]

from deploy.hosts import health, machines
from deploy.hosts.configuration import BUCKET, S3_URL, read_secrets
from deploy.hosts.filling import REDIS_PORTS
from deploy.hosts.network import HOSTS, Host
from deploy.local import commands, redis_cluster
from deploy.local.conditions import wait_until
from deploy.local.errors import DeployError
from deploy.services import programs
from deploy.stack.lifecycle import print_line

START_SECONDS = 300


def form_cluster() -> None:
    print_line("starting the servers ...")
    machines.start_storage()
    for host in HOSTS:
        machines.start_servers(host)
    health.wait_for([health.check_redis_ping], START_SECONDS)
    _create_redis_cluster()
    # A quorum queue is replicated only to the nodes that exist when it is declared, so all RabbitMQ
    # nodes must have joined before the site starts.
    health.wait_for(
        [check for check in health.ALL_CHECKS if check != health.check_site], START_SECONDS
    )
    wait_until(_create_bucket, START_SECONDS)

    print_line("preparing the database ...")
    _create_database()
    _manage(HOSTS[0], "migrate_databases")
    for host in HOSTS:
        _manage(host, "collectstatic", "--no-input")

    print_line("starting the site ...")
    for host in HOSTS:
        machines.start_site(host)
    health.wait_for([health.check_site], START_SECONDS)
    _manage(HOSTS[0], "rebuild_search")
    health.wait_for(health.ALL_CHECKS, START_SECONDS)


def database_url(name: str) -> str:
    """Returns a database's URL on the primary, for the user of that name, without a password."""
    hosts = ",".join(host.address for host in HOSTS)
    return f"postgres://{name}@{hosts}/{name}?target_session_attrs=read-write&connect_timeout=5"


def _create_database() -> None:
    options = ("-v", "ON_ERROR_STOP=1", "-f", HOSTS[0].folder / "etc/database.sql")
    password = read_secrets()["POSTGRES_PASSWORD"]
    commands.run(programs.get("psql"), *options, database_url("postgres"), PGPASSWORD=password)


def _create_redis_cluster() -> None:
    """Creates the cluster. Each host's first node is a master, replicated on another host."""
    nodes = [f"{host.address}:{port}" for port in REDIS_PORTS for host in HOSTS]
    options = ("--cluster-replicas", "1", "--cluster-yes")
    security = redis_cluster.Security(read_secrets()["REDIS_PASSWORD"])
    redis_cluster.manage("create", *nodes, *options, security=security)


def _create_bucket() -> bool:
    client = boto3.client(
        "s3",
        endpoint_url=S3_URL,
        region_name="us-east-1",
        aws_access_key_id=BUCKET,
        aws_secret_access_key=read_secrets()["S3_SECRET_KEY"],
    )
    with suppress(BotoCoreError, ClientError):
        client.create_bucket(Bucket=BUCKET)
        return True
    return False


def _manage(host: Host, *arguments: str) -> None:
    result = machines.manage(host, *arguments)
    if result.returncode != 0:
        raise DeployError(f"`manage.py {arguments[0]}` failed:\n{result.stderr[-2000:]}")


if __name__ == "__main__":
    try:
        form_cluster()
    except (DeployError, TimeoutError) as error:
        sys.exit(f"hosts: {error}")
    except KeyboardInterrupt:
        sys.exit(1)  # the parent process reports it
