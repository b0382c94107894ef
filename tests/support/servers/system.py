"""The system as real processes, started once for each folder whose conftest imports the fixtures.

The processes share the test database, which is emptied after they have stopped. They do not include
workers. Each test starts the workers that it needs, so that no worker consumes another test's
events.
"""

import signal
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from typing import NoReturn

import pytest
from django.core.management import call_command
from django.db import connections
from pytest_django import DjangoDbBlocker

from deploy.local.processes import Process, Processes
from deploy.local.readiness import grpc_address, wait_for_relay, web_url
from search.index import index

APPLICATION = "twitter-live-test"  # the processes' application_name in PostgreSQL
ENVIRONMENT = {
    "DJANGO_SETTINGS_MODULE": "twitter_project.settings.test",
    "PGAPPNAME": APPLICATION,
}

RUNSERVER = ("runserver", "--noreload", "127.0.0.1:0")  # coverage can trace its threads
_SIGNALS = (signal.SIGTERM, signal.SIGHUP)


@dataclass(frozen=True)
class System:
    """The processes that every test over the network needs, and their addresses."""

    web: str  # the URL of a web process with all services, which call each other by gRPC
    users_grpc: str
    tweets_grpc: str
    accounts_server: Process
    tweets_server: Process
    relay: Process

    @property
    def environment(self) -> dict[str, str]:
        """The variables that make another process call these gRPC servers."""
        return {"USERS_GRPC": self.users_grpc, "TWEETS_GRPC": self.tweets_grpc}


@pytest.fixture(scope="package")
def processes(
    django_db_setup: None,
    django_db_blocker: DjangoDbBlocker,
    tmp_path_factory: pytest.TempPathFactory,
) -> Iterator[Processes]:
    started = Processes(tmp_path_factory.mktemp("processes"), **ENVIRONMENT)
    # A signal that ends the run ends the processes, too.
    handlers = {number: signal.signal(number, _interrupt) for number in _SIGNALS}
    try:
        yield started
    finally:
        started.stop_all()
        for number, handler in handlers.items():
            signal.signal(number, handler)
        with django_db_blocker.unblock():
            for alias in connections:
                call_command("flush", database=alias, interactive=False)
        index().clear()


def _interrupt(*_: object) -> NoReturn:
    raise KeyboardInterrupt


@pytest.fixture(scope="package")
def system(processes: Processes) -> System:
    accounts, tweets = (
        processes.start("run_grpc_server", name, "--listen", "127.0.0.1:0", SERVICES=name)
        for name in ("accounts", "tweets")
    )
    relay = processes.start("run_outbox_relay")
    users_grpc = grpc_address(accounts, "accounts")
    tweets_grpc = grpc_address(tweets, "tweets")
    web = processes.start(*RUNSERVER, USERS_GRPC=users_grpc, TWEETS_GRPC=tweets_grpc)
    wait_for_relay(relay)
    return System(web_url(web), users_grpc, tweets_grpc, accounts, tweets, relay)


@pytest.fixture(autouse=True)
def process_logs(processes: Processes) -> Iterator[None]:
    """Adds the processes' output to a failed test's report."""
    processes.read_new_output()
    yield
    sys.stdout.write(processes.read_new_output())
