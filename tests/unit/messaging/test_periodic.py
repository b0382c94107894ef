"""The relay calls the periodic jobs again and again."""

import sys
from collections.abc import Iterator
from functools import partial

import pytest
from django.db import OperationalError
from pytest_django import Settings

from deploy.local.conditions import wait_until
from messaging import loop_health, periodic
from messaging.models import OutboxEvent
from tests.support.features.periodic_jobs import run_only
from tests.support.publishing import publish_all
from tests.support.servers.relays import relay_running

failures: list[Exception] = []
calls: list[None] = []


@periodic.every(0.01)
def call() -> None:
    calls.append(None)
    if failures:
        raise failures.pop()


@periodic.high_frequency
def never_finish() -> bool:
    call()
    return True


@pytest.fixture
def listed(
    transactional_db: None, empty_queues: None, monkeypatch: pytest.MonkeyPatch
) -> Iterator[None]:
    """`call` is the only periodic function."""
    run_only(monkeypatch, f"{__name__}.call")
    monkeypatch.setattr(periodic, "TICK_SECONDS", 0.01)
    yield
    failures.clear()
    calls.clear()


@pytest.mark.usefixtures("listed")
def test_a_function_is_called_again_and_again() -> None:
    with relay_running():
        wait_until(lambda: len(calls) > 3)
    count = len(calls)
    with relay_running():
        wait_until(lambda: len(calls) > count)


@pytest.mark.usefixtures("listed")
def test_an_unfinished_function_is_called_after_its_tick(monkeypatch: pytest.MonkeyPatch) -> None:
    run_only(monkeypatch, f"{__name__}.never_finish")
    monkeypatch.setattr(periodic, "TICK_SECONDS", 3600)
    monkeypatch.setattr(periodic, "FAST_TICK_SECONDS", 0.01)
    with relay_running():
        wait_until(lambda: len(calls) > 3)


@pytest.mark.parametrize("failure", [ZeroDivisionError(), OperationalError("down")])
@pytest.mark.usefixtures("listed")
def test_a_failing_function_is_called_again_and_does_not_stop_the_relay(
    failure: Exception, caplog: pytest.LogCaptureFixture
) -> None:
    is_up = partial(loop_health.is_up, "call")
    failures.extend([failure] * 1_000_000)
    with relay_running():
        wait_until(lambda: len(calls) > 3)
        assert not is_up()
        publish_all(1)
        wait_until(lambda: not OutboxEvent.objects.pending().exists())

        failures.clear()
        wait_until(is_up)
    assert "call works again" in caplog.text


@pytest.mark.usefixtures("listed")
def test_a_process_calls_only_the_functions_of_its_services(settings: Settings) -> None:
    settings.SERVICES = ["tweets"]
    publish_all(1)

    with relay_running():
        wait_until(lambda: not OutboxEvent.objects.pending().exists())

    assert calls == []


@pytest.mark.usefixtures("listed")
def test_one_thread_imports_all_functions(monkeypatch, tmp_path) -> None:
    """Threads that import one package at once can get a half-loaded module."""
    names = ("first_job", "second_job")
    source = f"import threading\nfrom {__name__} import call\nthread = threading.current_thread()"
    for name in names:
        (tmp_path / f"{name}.py").write_text(source)
    monkeypatch.syspath_prepend(tmp_path)
    run_only(monkeypatch, *(f"{name}.call" for name in names))

    with relay_running():
        wait_until(lambda: calls)

    assert len({sys.modules.pop(name).thread for name in names}) == 1
