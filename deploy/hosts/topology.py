"""The programs that run on each host.

They use the same configuration files as a real installation. Only their folders are overridden.
"""

import json
import shlex
import shutil
import sys
from pathlib import Path

from deploy.hosts.configuration import BUCKET, read_pairs, read_secrets
from deploy.hosts.filling import REDIS_PORTS, write_private
from deploy.hosts.network import CLIENT_NAMESPACE, Host
from deploy.services import launching, programs, seaweedfs
from deploy.stack.topology import Program

REQUIRED_PROGRAMS = (
    *("ip", "nft", "postgres", "patroni", "etcd", "rabbitmq4", "epmd4"),
    *("java", "elasticsearch", "redis-server", "redis-cli", "haproxy", "weed"),
)


def list_servers(host: Host) -> list[Program]:
    """Returns the host's servers, and creates their folders."""
    etc = host.folder / "etc"
    etcd = read_pairs(etc / "etcd.env") | {"ETCD_DATA_DIR": str(host.folder / "etcd")}
    _make_folder(host, "redis")
    path = f"{programs.get('redis-cli').parent}:{launching.BASE_ENVIRONMENT['PATH']}"
    proxy = {
        "PROXY_USER": "nobody",
        "PROXY_GROUP": "nogroup",
        "CERTIFICATES": _make_folder(host, "certificates"),
    }
    return [
        Program("etcd", _command("etcd"), etcd),
        _patroni(host),
        Program("epmd", _command("epmd4")),
        _rabbitmq(host),
        _elasticsearch(host),
        *(
            Program(f"redis_{port}", _command("redis-server", etc / f"redis-{port}.conf"))
            for port in REDIS_PORTS
        ),
        Program("redis_failback", ["sh", str(etc / "redis-failback.sh")], {"PATH": path}),
        Program("proxy", _command("haproxy", "-W", "-db", "-f", etc / "haproxy.cfg"), proxy),
    ]


def list_processes(host: Host) -> list[Program]:
    commands = read_pairs(host.folder / "etc/processes.env")
    return [
        Program(name.removeprefix("PROCESS_"), ["env", *shlex.split(line)], make_environment(host))
        for name, line in commands.items()
    ]


def make_environment(host: Host) -> dict[str, str]:
    """Returns the environment for the site's processes and commands."""
    return launching.BASE_ENVIRONMENT | {
        "PATH": f"{Path(sys.executable).parent}:{launching.BASE_ENVIRONMENT['PATH']}",
        "PYTHONUNBUFFERED": "1",
        "DJANGO_SETTINGS_MODULE": "twitter_project.settings.prod",
        "ENV_FILE": str(host.folder / "etc/site.env"),
        "DATA_DIR": _make_folder(host, "data"),
        "TMPDIR": _make_folder(host, "tmp"),
    }


def prepare_storage() -> Program:
    """Returns the S3 server's program, and creates its folder."""
    credentials = [{"accessKey": BUCKET, "secretKey": read_secrets()["S3_SECRET_KEY"]}]
    identity = {"name": BUCKET, "credentials": credentials, "actions": ["Admin", "Read", "Write"]}
    CLIENT_NAMESPACE.folder.mkdir()
    write_private(CLIENT_NAMESPACE.folder / "s3.json", json.dumps({"identities": [identity]}))
    # SeaweedFS gets a private /tmp, because its sockets there would replace the sockets of another
    # instance. The executable is opened before the mount, because it may itself be in /tmp.
    script = 'exec 3<"$0" && mount -t tmpfs tmpfs /tmp && exec /dev/fd/3 "$@"'
    private_tmp_wrapper = [
        "env",
        "-C",
        str(CLIENT_NAMESPACE.folder),
        "unshare",
        "--mount",
        "sh",
        "-c",
        script,
    ]
    # With the default port, version 4.18 connects to itself twice and then keeps a core busy.
    options = [*seaweedfs.list_options(CLIENT_NAMESPACE.address), "-master.port.grpc=19334"]
    return Program("s3", [*private_tmp_wrapper, *_command("weed", *options)])


def _patroni(host: Host) -> Program:
    """Returns Patroni's program. It runs as `nobody`, because PostgreSQL refuses root."""
    folder, file = _make_folder(host, "postgres"), host.folder / "etc/patroni.yml"
    for path in (folder, file):
        shutil.chown(path, "nobody")
    # Remove the stale PID file. Otherwise PostgreSQL would mistake a zombie, which a container may
    # never reap, for a running server.
    Path(folder, "data/postmaster.pid").unlink(missing_ok=True)
    user = ["setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"]
    environment = {
        "HOME": folder,
        "PATRONI_POSTGRESQL_DATA_DIR": f"{folder}/data",
        "PATRONI_POSTGRESQL_BIN_DIR": str(programs.get("postgres").parent),
    }
    return Program("patroni", ["env", "-C", folder, *user, *_command("patroni", file)], environment)


def _rabbitmq(host: Host) -> Program:
    folder, etc = Path(_make_folder(host, "rabbitmq")), host.folder / "etc"
    write_private(folder / ".erlang.cookie", read_secrets()["ERLANG_COOKIE"])
    (folder / "enabled_plugins").write_text("[rabbitmq_management].\n")
    environment = launching.make_rabbitmq_environment(folder) | {
        "RABBITMQ_CONF_ENV_FILE": str(etc / "rabbitmq-env.conf"),
        "RABBITMQ_CONFIG_FILE": str(etc / "rabbitmq.conf"),
    }
    return Program("rabbitmq", _command("rabbitmq4"), environment)


def _elasticsearch(host: Host) -> Program:
    folder = Path(_make_folder(host, "elasticsearch"))
    (folder / "config").mkdir(exist_ok=True)
    settings = read_pairs(host.folder / "etc/elasticsearch.yml", ": ")
    command = launching.make_elasticsearch_command(
        folder, settings, megabytes=384, is_short_lived=True
    )
    return Program("elasticsearch", command)


def _command(program: str, *arguments: str | Path) -> list[str]:
    return [str(programs.get(program)), *map(str, arguments)]


def _make_folder(host: Host, name: str) -> str:
    (host.folder / name).mkdir(exist_ok=True)
    return str(host.folder / name)
