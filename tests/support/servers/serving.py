"""A server in one process on embedded backends, as `make run` starts it."""

import shutil
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from deploy.local import ports
from deploy.local.probes import responds
from deploy.local.processes import Process
from deploy.local.readiness import monitor_url

# These variables select embedded backends, whatever the tests use.
EMBEDDED_BACKENDS_ENV = {
    "DJANGO_SETTINGS_MODULE": "twitter_project.settings.dev",
    **dict.fromkeys(["DATABASE_URL", "REDIS_URL", "RABBITMQ_URL", "ELASTICSEARCH_URL"], ""),
    **dict.fromkeys(["USERS_GRPC", "TWEETS_GRPC", "FEED_GRPC", "SEARCH_GRPC"], ""),
    **dict.fromkeys(["NOTIFICATIONS_GRPC", "MEDIA_GRPC", "MEDIA_DIR", "S3_BUCKET"], ""),
    "MONITOR_LISTEN": "127.0.0.1:0",
}
QUICK_BCRYPT = {"DJANGO_SETTINGS_MODULE": "tests.support.quick_settings"}
# These variables suit tests that register many people.
FAST_SIGNUP_ENV = {"RATE_LIMITS": "false", **QUICK_BCRYPT}
# A variant of `serve` that runs as it does with real RabbitMQ and Redis: on granian's WSGI server,
# with one pool of threads.
_ON_WSGI = """
from twitter_project.management.commands import serve

class Command(serve.Command):
    keeps_connections = False
"""


@dataclass(frozen=True)
class Server:
    process: Process
    address: str
    data: Path

    @property
    def monitor(self) -> str:
        """The URL of its metrics."""
        return monitor_url(self.process)

    def wait_until_ready(self) -> None:
        self.process.wait_until(lambda: responds(f"{self.address}/health"))

    def __enter__(self) -> Self:
        """Waits until the server responds. It is stopped at the end of the block."""
        try:
            self.wait_until_ready()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.process.terminate()
        self.process.wait()


def start(
    command: str,
    folder: Path,
    *options: str,
    port: int | None = None,
    cwd: str = "",
    copy_of: Path | None = None,
    **environment: str,
) -> Server:
    """Starts `manage.py <command>`, by default on a free port, with data and log in `folder`.

    `copy_of` is a data folder to begin with, such as the fixture `demo_data`.
    """
    port = port or ports.find_free()
    words = [command, str(port)] if command == "runserver" else [command, "--port", str(port)]
    data = folder / "var"
    if copy_of is not None:
        shutil.copytree(copy_of, data)
    environment = {**EMBEDDED_BACKENDS_ENV, "DATA_DIR": str(data), **environment}
    process = Process(folder / f"{command}.log", *words, *options, cwd=cwd, **environment)
    return Server(process, f"http://127.0.0.1:{port}", data)


def use_wsgi(folder: Path) -> dict[str, str]:
    """Writes a Django app that overrides `serve` with `_ON_WSGI`. Returns variables to use it."""
    commands = folder / "on_wsgi/management/commands"
    commands.mkdir(parents=True)
    (commands / "serve.py").write_text(_ON_WSGI)
    (folder / "on_wsgi/settings.py").write_text(
        f"from {FAST_SIGNUP_ENV['DJANGO_SETTINGS_MODULE']} import *\n"
        "INSTALLED_APPS.insert(0, 'on_wsgi')\n"
    )
    return {"PYTHONPATH": str(folder), "DJANGO_SETTINGS_MODULE": "on_wsgi.settings"}
