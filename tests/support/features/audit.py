"""Helpers for tests of `manage.py audit`."""

from collections.abc import Callable

import pytest
from django.core.management import call_command

from feed.storage import keys
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain


class Scenario:
    """Bob follows alice, who has three tweets. He has liked and reposted carol's tweet."""

    def __init__(self, alice: Person, bob: Person, carol: Person, drain: Drain):
        self.alice, self.bob, self.carol, self.drain = alice, bob, carol, drain
        bob.follow(alice)
        bob.feed()
        self.tweets = [alice.post(f"number {n}") for n in range(3)]
        self.reposted = carol.post("another one")
        bob.like(self.reposted)
        bob.repost(self.reposted)
        drain()
        bob.feed()
        bob.feed()  # the second read caches the originals of reposts

    @property
    def timeline(self) -> str:
        return keys.timeline(self.bob.id)

    def expect_no_differences(self) -> None:
        self.drain()
        call_command("audit", wait=0)


# The type of a fixture that runs the audit with the given options, expects differences and returns
# their lines. It then repairs them, and expects that none remain.
Audit = Callable[..., list[str]]


def differences(capsys: pytest.CaptureFixture[str]) -> list[str]:
    """Returns the lines that the last audits printed for differences."""
    lines: list[str] = capsys.readouterr().out.splitlines()
    return [line for line in lines[:-1] if not line.endswith(" checked")]
