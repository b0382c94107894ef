"""Losing `MEMBERS_ONLY` publishes nothing. `boundaries/test_members_only.py` has real starts."""

from io import StringIO

import pytest
from django.core.management import CommandError, call_command
from django.db import OperationalError, connection
from django.test import Client
from pytest_django import Settings

from accounts import members_only_mark
from accounts.models import SiteProfile, User
from common.site import members_only
from tests.support.factories import RegistrationFactory, TweetFactory
from upkeep.doctor.members_only import check_members_only


@pytest.fixture
def _new_process(db: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """A process that could not read the mark at its start."""
    monkeypatch.setattr(members_only, "_is_mark_checked", False)


@pytest.fixture
def _marked(db: None) -> None:
    SiteProfile.objects.create(id=SiteProfile.ID, was_members_only=True)


@pytest.mark.usefixtures("_new_process")
def test_the_first_operation_stores_the_mark(settings: Settings) -> None:
    settings.MEMBERS_ONLY = True

    assert Client().get("/site").status_code == 200
    assert members_only_mark.is_stored()


@pytest.mark.usefixtures("_new_process", "_marked")
def test_a_process_without_the_variable_serves_nothing_during_or_after_an_outage(
    caplog: pytest.LogCaptureFixture,
) -> None:
    def fail(*_: object) -> None:
        raise OperationalError("the database is down")

    client = Client()
    with connection.execute_wrapper(fail):
        assert client.get("/public").status_code == 503

    assert client.get("/public").status_code == 503
    assert client.get("/explore").status_code == 503
    assert (
        client.post("/users/register", RegistrationFactory(), "application/json").status_code == 503
    )
    assert "open_site" in caplog.text


@pytest.mark.usefixtures("_marked")
@pytest.mark.parametrize("typed", ["", "y\n"])
def test_open_site_needs_a_confirmation(typed: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("sys.stdin", StringIO(typed))

    with pytest.raises(CommandError, match="nothing was changed"):
        call_command("open_site")

    assert members_only_mark.is_stored()


@pytest.mark.usefixtures("_marked")
def test_open_site_says_what_becomes_public(alice: User, monkeypatch: pytest.MonkeyPatch) -> None:
    for visibility in ("public", "unlisted", "followers"):
        TweetFactory.create(user_id=alice.id, visibility=visibility)
    monkeypatch.setattr("sys.stdin", StringIO("publish\n"))

    call_command("open_site", stdout=(output := StringIO()))

    assert "1 account and up to 2 tweets" in output.getvalue()
    assert not members_only_mark.is_stored()


@pytest.mark.usefixtures("_marked")
def test_doctor_reports_a_lost_variable() -> None:
    [finding] = check_members_only()

    assert finding.is_problem
    assert "open_site" in finding.remedy


def test_doctor_warns_of_open_registration(settings: Settings) -> None:
    settings.MEMBERS_ONLY, settings.REGISTRATION = True, "open"

    finding = next(check_members_only())

    assert finding.is_warning
    assert "anybody can join" in finding.text
