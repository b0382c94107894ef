"""Some apps save a draft as a post that is scheduled for the year 5000 or later."""

from accounts.models import User
from tests.support.visitors.third_party import AppClient
from tests.unit.web.conftest import Visit
from tweets.models import Draft

TIMES = ["5056-02-03T10:11:12.000Z", "5000-01-01T00:00:00.000Z", "9999-12-31T23:59:59.000Z"]


def test_a_draft_is_listed_with_its_time_and_is_never_due(alices: AppClient) -> None:
    ids = [alices.post("statuses", status="later", scheduled_at=time)["id"] for time in TIMES]

    listed = alices.get("scheduled_statuses")

    assert [status["scheduled_at"] for status in listed] == TIMES
    assert alices.get(f"scheduled_statuses?max_id={ids[0]}") == listed[1:]
    assert not Draft.objects.exclude(due_at=None).exists()


def test_other_distant_times_are_still_refused(alices: AppClient) -> None:
    response = alices.ask("POST", "statuses", status="later", scheduled_at="4999-01-01T00:00:00Z")

    assert "within 730 days" in response.text


def test_the_pages_show_such_a_draft(alice: User, alices: AppClient, visit: Visit) -> None:
    id = alices.post("statuses", status="some day", scheduled_at=TIMES[-1])["id"]
    browser = visit(alice)
    browser.cookies["zone"] = "Asia/Tokyo"

    for path in ("/drafts/scheduled", f"/drafts/{id}", f"/drafts/{id}/schedule"):
        assert "some day" in browser.get(path).text
