"""A background loop survives every error, pauses longer after each, and logs little."""

import pytest
import redis
from django.db import OperationalError

from common.postgresql import deadlines
from messaging import failure_log, loop_health
from messaging.loops import Loop


def attempt(loop: Loop, error: Exception | None = None) -> None:
    with loop.attempt():
        if error:
            raise error


def make_loop(name: str = "job") -> Loop:
    return Loop(name, lambda seconds: None)


def test_the_pauses_grow_up_to_a_limit_and_start_anew_after_a_success() -> None:
    pauses: list[float] = []
    loop = Loop("job", pauses.append, first_pause=1, longest_pause=8)

    for error in (*[ZeroDivisionError()] * 5, None, ZeroDivisionError()):
        attempt(loop, error)

    for pause, longest in zip(pauses, (1, 2, 4, 8, 8, 1), strict=True):
        assert longest / 2 <= pause <= longest
    assert not loop_health.is_up("job")


def test_fifty_loops_log_an_outage_once_and_its_end(caplog: pytest.LogCaptureFixture) -> None:
    loops = [make_loop(f"job{number}") for number in range(50)]

    for loop in loops * 10:
        attempt(loop, OperationalError("connection refused"))
    for loop in loops:
        attempt(loop)

    assert caplog.messages == [
        "job0: a server is down, retrying: connection refused",
        "job49 works again: the failure ended after 0 s",
    ]
    assert failure_log.list_broken_loops() == []


def test_a_reminder_names_the_loops_that_still_fail(
    caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    attempt(make_loop("first"), OperationalError("down"))
    monkeypatch.setattr(failure_log, "REMINDER_SECONDS", 0)

    attempt(make_loop("second"), OperationalError("down"))

    assert caplog.messages[1] == "still failing after 0 s (first, second): down"


def test_the_outage_of_a_second_server_is_logged_at_once(caplog: pytest.LogCaptureFixture) -> None:
    loop = make_loop()

    attempt(loop, OperationalError("PostgreSQL"))
    attempt(loop, redis.ConnectionError("Redis"))

    assert [message.rpartition(" ")[2] for message in caplog.messages] == ["PostgreSQL", "Redis"]


def test_a_failure_that_comes_and_goes_has_one_traceback(caplog: pytest.LogCaptureFixture) -> None:
    loop = make_loop()

    for error in (ZeroDivisionError(), None) * 10:
        attempt(loop, error)

    assert [bool(record.exc_info) for record in caplog.records] == [True, False]


@pytest.mark.parametrize(("of_process", "of_attempt"), [(5, 30), (60, 60), (None, None)])
def test_background_work_has_the_longer_deadline(
    of_process: float | None, of_attempt: float | None
) -> None:
    deadlines.set_for_process(of_process)
    seen_deadlines = []

    with make_loop().attempt():
        seen_deadlines.append(deadlines.seconds())

    assert (seen_deadlines, deadlines.seconds()) == ([of_attempt], of_process)
