"""The last line of a command that fails blames a server only during an outage."""

from typing import NoReturn

import pytest
import redis
from django.core.management import CommandError, call_command
from django.db import IntegrityError, OperationalError, ProgrammingError

from accounts.models import User
from accounts.services.roles import set_role
from common.errors import Unavailable
from twitter_project import command_line
from upkeep import pairing

pytestmark = pytest.mark.usefixtures("db")


def run_command() -> str:
    """Returns the line with which `manage.py` ends."""
    with pytest.raises(SystemExit) as raised:
        command_line.run(["manage.py", "shell"])
    return str(raised.value.code)


class Failing:
    def __init__(self, error: Exception) -> None:
        self.error = error

    def __call__(self, *arguments: object) -> NoReturn:
        raise self.error


def test_a_refusal_is_reported_in_the_words_of_its_service(
    alice: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(command_line, "_execute", lambda _: set_role(user_id=alice.id, role="king"))

    assert run_command() == "role: does not exist; choose another"


@pytest.mark.parametrize("kind", [Unavailable, OperationalError, redis.ConnectionError])
def test_an_outage_is_reported_as_a_server_that_does_not_answer(
    kind: type[Exception], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(command_line, "_execute", Failing(kind("connection\n  refused")))
    monkeypatch.delenv("REDIS_URL", raising=False)  # or the message would name it

    assert run_command() == "a server does not answer: connection refused"


def test_a_bug_in_a_query_keeps_its_traceback(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(command_line, "_execute", Failing(IntegrityError("duplicate key")))

    with pytest.raises(IntegrityError):
        run_command()


@pytest.mark.parametrize(
    ("error", "line"),
    [
        (OperationalError("connection refused"), "a server is down: connection refused"),
        (ProgrammingError("permission denied"), "the database refuses a query: permission denied"),
    ],
)
def test_an_audit_tells_an_outage_from_a_refused_query(
    error: Exception, line: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(pairing, "require", Failing(error))

    with pytest.raises(CommandError) as raised:
        call_command("audit", wait=0)

    assert (str(raised.value), raised.value.returncode) == (line, 2)
