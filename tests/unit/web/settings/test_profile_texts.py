"""Each text of a profile goes from the settings to the profile's page, exports and reports."""

import json

import pytest

from accounts.models import User
from grpc_services.domain.constants import PROFILE_TEXTS
from moderation.models import Snapshot
from tests.support.features.jobs import export
from tests.support.fixture_types import SignIn
from tests.unit.web.conftest import Visit

TEXT = "https://tea.example"  # every field accepts it


@pytest.fixture(params=PROFILE_TEXTS)
def name(request: pytest.FixtureRequest, alice: User, visit: Visit) -> str:
    """The name of the only text that alice has saved."""
    assert visit(alice).post("/settings/profile", {request.param: TEXT}).status_code == 302
    return request.param


def test_the_form_and_the_profile_show_the_text(name: str, alice: User, visit: Visit) -> None:
    browser = visit(alice)

    form, profile = (browser.get(path).text for path in ("/settings/profile", "/@alice"))

    assert f'name="{name}"' in form
    assert TEXT in form
    assert "tea.example" in profile


def test_an_export_has_the_text(name: str, alice: User, sign_in: SignIn) -> None:
    archive = export(sign_in(alice))

    assert json.loads(archive.read("profile.json"))[name] == TEXT
    assert TEXT in archive.read("index.html").decode()


@pytest.mark.usefixtures("name")
def test_a_report_copies_the_text(alice: User, bob: User, sign_in: SignIn) -> None:
    sign_in(bob).post("/reports", {"user_id": str(alice.id), "reason": "spam"})

    assert TEXT in Snapshot.objects.get(tweet_id=None).text
