"""The workers that a command runs."""

import pytest
from django.core.management import get_commands, load_command_class
from pytest_django import Settings

from messaging.worker import workers


def list_queues(service: str) -> list[str]:
    name = f"run_{service}_worker"
    return [worker.queue for worker in load_command_class(get_commands()[name], name).workers]


def test_the_commands_run_each_worker_once() -> None:
    services = ("tweets", "feed", "search", "notifications", "media", "live")

    queues = [queue for service in services for queue in list_queues(service)]

    assert sorted(queues) == sorted(worker.queue for worker in workers().values())


@pytest.mark.parametrize("host", ["tweets", "feed", "search", "media", "live"])
def test_any_service_runs_the_worker_of_one_that_it_hosts(settings: Settings, host: str) -> None:
    settings.SERVICE_HOSTS = {"moderation": host}

    assert workers()["moderation"].queue in list_queues(host)


def test_a_host_runs_the_second_worker_of_a_service_too(settings: Settings) -> None:
    settings.SERVICE_HOSTS = {"feed": "live"}

    assert list_queues("live") == ["live", "general_tweets", "feed_slices", "feed_bulk"]
