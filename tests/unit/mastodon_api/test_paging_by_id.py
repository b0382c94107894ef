"""Some apps ignore `Link`, and pass the last item's id as `max_id` until a page is empty."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts.models import User
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient
from tweets.services.drafts import saving

SCHEDULED = "scheduled_statuses"


def schedule(app: AppClient, *, hours: int) -> str:
    moment = timezone.now() + timedelta(hours=hours)
    return str(app.post("statuses", status="Later", scheduled_at=moment.isoformat())["id"])


def read_by_id(app: AppClient, path: str, **bound: str) -> list[str]:
    ids: list[str] = []
    while page := app.get(path, limit=1, **bound):
        assert page[0]["id"] not in ids
        ids.append(page[0]["id"])
        bound = {"max_id": ids[-1]}
    return ids


@pytest.fixture
def scheduled(alices: AppClient) -> list[str]:
    """The ids of three statuses, soonest first. They were created in another order."""
    second, third, first = (schedule(alices, hours=hours) for hours in (2, 3, 1))
    return [first, second, third]


def test_scheduled_statuses_page_by_id(alices: AppClient, scheduled: list[str]) -> None:
    assert read_by_id(alices, SCHEDULED) == scheduled


def test_the_link_continues_after_a_deleted_status(alices: AppClient, scheduled: list[str]) -> None:
    link = alices.ask("GET", SCHEDULED, limit=2)["Link"]
    alices.delete(f"{SCHEDULED}/{scheduled[1]}")

    page = alices.get(link[1:].partition(">")[0])

    assert [status["id"] for status in page] == scheduled[2:]


def test_paging_continues_after_a_posted_status(
    alice: User, alices: AppClient, scheduled: list[str]
) -> None:
    saving.post_draft(draft_id=int(scheduled[0]), user_id=alice.id, idempotency_key=None)

    assert read_by_id(alices, SCHEDULED, max_id=scheduled[0]) == scheduled[1:]


def test_paging_ends_and_loses_nothing_after_a_deleted_status(
    alices: AppClient, scheduled: list[str]
) -> None:
    first, second, third = scheduled
    alices.delete(f"{SCHEDULED}/{second}")

    assert read_by_id(alices, SCHEDULED, max_id=second) == [first, third]


def test_the_id_of_another_users_status_does_not_reveal_its_time(
    alices: AppClient, bobs: AppClient, scheduled: list[str]
) -> None:
    assert read_by_id(alices, SCHEDULED, max_id=schedule(bobs, hours=2)) == scheduled


def test_the_accounts_of_a_list_page_by_id(
    alice: User, bob: User, carol: User, alices: AppClient
) -> None:
    path = f"lists/{alices.post('lists', title='Friends')['id']}/accounts"
    for user in (bob, carol):
        alices.post(f"accounts/{user.id}/follow")
    alices.post(path, account_ids=[carol.id, alice.id, bob.id])

    assert read_by_id(alices, path) == [str(bob.id), str(alice.id), str(carol.id)]


def test_notification_requests_page_by_id(
    alices: AppClient, bobs: AppClient, carols: AppClient, drain: Drain
) -> None:
    alices.patch("/api/v2/notifications/policy", for_not_following="filter")
    for app in (bobs, carols):
        app.post("statuses", status="@alice hi")
    drain()
    newer, older = alices.get("notifications/requests")

    assert read_by_id(alices, "notifications/requests") == [newer["id"], older["id"]]
