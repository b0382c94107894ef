"""Runs the site as the guide for one server installs it, without the proxy."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urlsplit

import psycopg2
from django.conf import settings

from benchmarks.samples import NotReady, wait_until
from deploy.local import claims, conditions, ports
from deploy.local.errors import DeployError
from deploy.local.processes import Process, Processes, ProcessFailed
from deploy.local.readiness import web_url
from twitter_project.installing.variables import PRODUCTION_SETTINGS

_COMMAND_SECONDS = 300
_HAS_WORK_SQL = """
SELECT EXISTS (SELECT FROM messaging_outboxevent WHERE published_at IS NULL)
    OR EXISTS (SELECT FROM messaging_queuedmessage)
"""


@dataclass(frozen=True)
class Installation:
    url: str
    process: Process
    database: psycopg2.extensions.cursor
    folder: Path  # for the logs; the site's DATA_DIR is its subfolder `data`

    def wait_for_workers(self) -> None:
        wait_until(self._is_idle, problem="the workers did not finish", poll_seconds=0.05)

    def _is_idle(self) -> bool:
        self.database.execute(_HAS_WORK_SQL)
        return self.database.fetchone() == (False,)


def choose_database_url() -> str:
    """Returns the URL of a database for the site, beside that of the other benchmarks."""
    url = urlsplit(str(settings.DATABASE_URL))
    return url._replace(path=f"{url.path}_everyday").geturl()


@contextmanager
def install(
    database_url: str,
    redis_url: str,
    variables: Mapping[str, str],
    *,
    fill: Callable[[Path, dict[str, str]], None] | None = None,
    workers: int = 1,
) -> Iterator[Installation]:
    """Starts a site, and drops its database at the end. The caller empties Redis.

    `fill` gets the folder and the site's environment before the site starts. `variables` add to
    that environment, or override it.
    """
    with ExitStack() as stack:
        try:
            stack.enter_context(claims.claim([claims.Database(database_url, is_temporary=True)]))
        except DeployError as error:
            raise NotReady(str(error)) from None
        folder = Path(stack.enter_context(TemporaryDirectory(prefix="everyday-")))
        environment = list_variables(database_url, redis_url, folder / "data") | {**variables}
        processes = Processes(folder, **environment)
        stack.callback(processes.stop_all)

        finish(processes.start("collectstatic", "--no-input"))
        finish(processes.start("migrate_databases"))
        if fill:
            fill(folder, environment)
        options = ["--threads=8", f"--workers={workers}", f"--port={ports.find_free()}"]
        server = processes.start("serve", "--migrate", *options)
        url = web_url(server)
        connection = stack.enter_context(closing(psycopg2.connect(database_url)))
        connection.autocommit = True
        yield Installation(url, server, connection.cursor(), folder)


def finish(process: Process) -> None:
    """Waits for a command to end. Raises `ProcessFailed` if it fails."""
    conditions.wait_until(lambda: not process.is_running, _COMMAND_SECONDS)
    if process.wait():
        raise ProcessFailed(process.describe_exit())


def list_variables(database_url: str, redis_url: str, data_folder: Path) -> dict[str, str]:
    """Returns the site's environment. Logging and rate limiting are on, with very high limits."""
    return {
        "DJANGO_SETTINGS_MODULE": PRODUCTION_SETTINGS,
        "SINGLE_PROCESS": "on",
        "MALLOC_ARENA_MAX": "2",  # as in the site's systemd unit
        "DATABASE_URL": database_url,
        "REDIS_URL": redis_url,
        "RABBITMQ_URL": "",
        "ELASTICSEARCH_URL": "",
        "DATA_DIR": str(data_folder),
        "SECRET_KEY": settings.SECRET_KEY,
        "JWT_SIGNING_KEY": settings.SIMPLE_JWT["SIGNING_KEY"],
        "JWT_VERIFYING_KEY": settings.SIMPLE_JWT["VERIFYING_KEY"],
        "ALLOWED_HOSTS": "127.0.0.1",
        "SECURE_SSL_REDIRECT": "off",
        "LINK_PREVIEWS": "on",  # no tweet has a link, so nothing is fetched
        "OAUTH_PASSWORD_GRANT": "on",
        "LOG_LEVEL": "INFO",
        **{f"{scope}_RATE": "1000000/min" for scope in ("ADDRESS", "READ", "WRITE", "TWEET")},
    }
