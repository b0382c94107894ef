"""The commands and variables that run RabbitMQ and Elasticsearch with all files in one folder."""

import sys
from collections.abc import Mapping
from pathlib import Path

from deploy.services import programs

# The servers do not inherit the caller's environment, because variables such as PGDATA or
# RABBITMQ_* would change their configuration.
BASE_ENVIRONMENT = {
    "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    "LANG": "en_US.UTF-8" if sys.platform == "darwin" else "C.UTF-8",
    "TZ": "UTC",
}


def make_rabbitmq_environment(folder: Path, erlang_options: str = "") -> dict[str, str]:
    """Returns the variables with which RabbitMQ reads and writes none of the system's files."""
    return {
        "HOME": str(folder),  # for the Erlang cookie
        "RABBITMQ_CONF_ENV_FILE": str(folder / "none"),
        "RABBITMQ_CONFIG_FILE": str(folder / "rabbitmq.conf"),
        "RABBITMQ_ADVANCED_CONFIG_FILE": str(folder / "none.config"),
        "RABBITMQ_GENERATED_CONFIG_DIR": str(folder / "generated"),
        "RABBITMQ_ENABLED_PLUGINS_FILE": str(folder / "enabled_plugins"),
        "RABBITMQ_MNESIA_BASE": str(folder / "mnesia"),
        "RABBITMQ_LOG_BASE": str(folder),
        "RABBITMQ_LOGS": "-",
        "RUNNING_UNDER_SYSTEMD": "true",  # makes the start script exec the server
        # Without these flags, Erlang's schedulers would spin while idle and take CPU from the
        # tests.
        "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS": (
            f"{erlang_options} +sbwt none +sbwtdcpu none +sbwtdio none"
        ),
    }


def make_elasticsearch_command(
    folder: Path, settings: Mapping[str, object], *, megabytes: int, is_short_lived: bool
) -> list[str]:
    """Returns the command line. `is_short_lived` tunes Java for a fast start, as in tests."""
    home = programs.get("elasticsearch")
    settings = {
        **settings,
        "path.home": home,
        "path.data": folder / "data",
        "path.logs": folder / "logs",
        # Otherwise a nearly full disk would make every index read-only.
        "cluster.routing.allocation.disk.threshold_enabled": "false",
    }
    return [
        str(programs.get("java")),
        f"-Xms{megabytes}m",
        f"-Xmx{megabytes}m",
        "-XX:+UseSerialGC",  # uses 20% less CPU during start-up
        # In a run of only a few minutes, Java's optimising compiler takes more CPU than it saves.
        *(["-XX:TieredStopAtLevel=1"] if is_short_lived else []),
        "-Des.distribution.type=tar",
        f"-Dlog4j.configurationFile={home}/log4j2.properties",
        f"-Djava.io.tmpdir={folder}",
        "--module-path",
        f"{home}/lib",
        "--add-modules",
        "jdk.net,ALL-MODULE-PATH",
        "-cp",
        f"{home}/launcher",
        "Launch",
        f"{folder}/config",
        *(f"{name}={value}" for name, value in settings.items()),
    ]
