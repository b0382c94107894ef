"""A pytest plugin that claims the run's data on the servers, for each worker of pytest-xdist.

A serial run and the first worker use the stores that the environment variables specify.
Each further worker has a database, a Redis database, a virtual host and an index of its own.
"""

import os
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
from django.conf import settings

from deploy.local import claims
from deploy.local.errors import DeployError
from deploy.local.readiness import find_server_problem

# Redis has 16 databases. `make stack`, its tests, the benchmarks and the manual use others.
REDIS_DATABASES = (2, 3, 4, 5, 6, 7, 15, 14)
MAX_WORKERS = 8

_DATABASE_VARIABLES = {
    "DATABASE_URL",
    *(f"{service.upper()}_DATABASE_URL" for service in settings.ALL_SERVICES),
}


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_auto_num_workers(config: pytest.Config) -> int | None:
    """Returns one more worker than there are cores, because tests spend some time waiting.

    The core tests get no such worker. Its imports and migrations would take longer than it saves.
    """
    if "PYTEST_XDIST_AUTO_NUM_WORKERS" in os.environ:  # noqa: TID251 pytest-xdist reads it
        return None
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    num_spare = 0 if config.getoption("markexpr") == "core" else 1
    return min((cores or 1) + num_spare, _count_possible_workers())


def pytest_sessionstart(session: pytest.Session) -> None:
    """Claims the stores. Exits with a one-line error if a server is down or has other data."""
    config = session.config
    if hasattr(config, "workerinput"):  # the main process claims for all workers
        return
    if not hasattr(settings, "TEST_SERVERS"):
        raise pytest.UsageError(
            f"{settings.SETTINGS_MODULE} is not for tests, which delete data: "
            "unset DJANGO_SETTINGS_MODULE, or pass --ds settings.test"
        )
    if config.getoption("collectonly"):  # collecting touches no data, and may overlap a test run
        return
    _refuse_existing_files()
    if settings.RABBITMQ_URL and (problem := find_server_problem()):
        remedy = "start the test servers with `make services` or docker-compose.test.yml"
        raise pytest.UsageError(f"{problem}; {remedy}")
    count = len(config.getoption("tx", None) or []) or 1
    if count > _count_possible_workers():
        raise pytest.UsageError(f"-n: Redis has databases for {_count_possible_workers()} workers")
    claimed = ExitStack()
    config.add_cleanup(claimed.close)
    stores = [store for worker in range(count) for store in list_stores(worker)]
    has_defaults = settings.TEST_SERVERS.items() <= os.environ.items()  # noqa: TID251
    try:
        claimed.enter_context(claims.claim(stores, are_reserved=has_defaults))
    except DeployError as error:
        raise pytest.UsageError(str(error)) from None


def _refuse_existing_files() -> None:
    """Raises if a SQLite database already exists, because the run would delete its data.

    The embedded backends get a new folder for each run, but a URL may point to another file.
    """
    for database in settings.DATABASES.values():
        if database["ENGINE"].endswith("sqlite3") and Path(database["NAME"]).exists():
            raise pytest.UsageError(
                f"{database['NAME']} holds data that this run would delete: "
                "pass --ds settings.test_embedded, which makes a new file"
            )


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_setupnodes(specs: Sequence[Any]) -> None:
    for number, spec in enumerate(specs):
        if number:
            spec.env.update(worker_variables(number))


def worker_variables(worker: int) -> dict[str, str]:
    """Returns the variables that point a worker and its child processes at its own stores."""
    variables = {
        name: url
        for name, url in os.environ.items()  # noqa: TID251 settings.test has set its defaults
        if name in _DATABASE_VARIABLES and url.startswith("postgres")
    }
    if variables:  # the embedded database has a media folder of its own
        variables["MEDIA_DIR"] = str(settings.MEDIA_ROOT)
    if settings.REDIS_URL:
        variables["REDIS_URL"] = settings.REDIS_NODES[0]
    if settings.RABBITMQ_URL:
        variables["RABBITMQ_URL"] = settings.RABBITMQ_URL
    if settings.ELASTICSEARCH_URL:
        variables["ELASTICSEARCH_INDEX"] = settings.ELASTICSEARCH_INDEX
    if worker == 0:
        return variables
    return {name: _name_for_worker(name, value, worker) for name, value in variables.items()}


def _name_for_worker(variable: str, value: str, worker: int) -> str:
    suffix = f"_worker{worker}"
    if not variable.endswith("_URL"):
        return value + suffix
    url = urlsplit(value)
    if variable == "REDIS_URL":
        others = [f"/{number}" for number in REDIS_DATABASES if url.path != f"/{number}"]
        path = others[worker - 1]
    elif variable == "RABBITMQ_URL":
        path = f"/{claims.MARK}{suffix}"
    else:
        path = url.path + suffix
    return url._replace(path=path).geturl()


def list_stores(worker: int) -> list[claims.Store]:
    variables, is_temporary = worker_variables(worker), worker > 0
    databases = {url: name for name, url in variables.items() if name in _DATABASE_VARIABLES}
    stores: list[claims.Store] = [
        claims.Database(url, name, is_temporary) for url, name in databases.items()
    ]
    if url := variables.get("REDIS_URL"):
        stores.append(claims.RedisDatabase(url, settings.REDIS_IS_CLUSTER))
    if url := variables.get("RABBITMQ_URL"):
        stores.append(claims.Queues(url, is_temporary))
    if index := variables.get("ELASTICSEARCH_INDEX"):
        stores.append(claims.Index(settings.ELASTICSEARCH_URL, index))
    return stores


def _count_possible_workers() -> int:
    """Returns the worker limit. Each needs a Redis database, and a cluster has only one."""
    return 1 if settings.REDIS_IS_CLUSTER else MAX_WORKERS
