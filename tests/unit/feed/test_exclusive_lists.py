"""An exclusive list takes its members' entries out of Home."""

import pytest
from pytest_django import Settings

from accounts.models import User
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import app_of
from tests.unit.web.conftest import Visit, visit  # noqa: F401 fixture

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache

EVERYTHING = {"by alice", "by bob", "by carol", "a message"}


@pytest.fixture
def list_id(alice: User, bob: User, carol: User, drain: Drain) -> str:
    """Bob follows only alice, who reposts carol. His exclusive list has alice and himself."""
    Person(bob).follow(Person(alice))
    id: str = app_of(bob).post("lists", title="Near", exclusive=True)["id"]
    app_of(bob).post(f"lists/{id}/accounts", account_ids=[str(alice.id), str(bob.id)])
    for user in (alice, bob, carol):
        status = app_of(user).post("statuses", status=f"by {user.username}")
    app_of(alice).post(f"statuses/{status['id']}/reblog")
    Person(alice).client.post("/tweet", {"content": "a message", "recipient_ids": [str(bob.id)]})
    drain()
    return id


def read(user: User, path: str) -> set[str]:
    return {tweet["content"] for tweet in Person(user).client.get(path).json()["tweets"]}


def test_home_keeps_only_messages_and_own_posts_of_the_members(bob: User, list_id: str) -> None:
    for _ in range(2):  # the second read comes from the cache
        assert read(bob, "/feed") == {"by bob", "a message"}
        assert read(bob, "/feed?view=conversations") == {"by bob"}
        assert read(bob, f"/lists/{list_id}/feed") == EVERYTHING - {"a message"}
    assert "by alice" not in str(app_of(bob).get("timelines/home"))
    assert "by alice" in str(app_of(bob).get(f"timelines/list/{list_id}"))


@pytest.mark.parametrize(
    ("method", "path", "body"),
    [("patch", "", {"exclusive": False}), ("delete", "/members/alice", None), ("delete", "", None)],
)
def test_the_entries_return_at_once(
    bob: User, list_id: str, method: str, path: str, body: dict[str, bool] | None
) -> None:
    read(bob, "/feed")
    getattr(Person(bob).client, method)(f"/lists/{list_id}{path}", body)
    assert read(bob, "/feed") == EVERYTHING


def test_somebody_elses_repost_stays_and_the_first_page_is_filled(
    alice: User, bob: User, carol: User, list_id: str, drain: Drain
) -> None:
    Person(bob).follow(Person(carol))
    status = app_of(alice).post("statuses", status="reposted")
    app_of(carol).post(f"statuses/{status['id']}/reblog")
    for _ in range(3):
        app_of(alice).post("statuses", status="newer")
    drain()

    assert read(bob, "/feed?limit=1") == {"reposted"}
    assert app_of(bob).get("timelines/home")[0]["reblog"]["id"] == status["id"]


@pytest.mark.parametrize("members_only", [False, True])
def test_the_lists_page_shows_and_changes_it(
    bob: User,
    list_id: str,
    visit: Visit,  # noqa: F811 fixture
    settings: Settings,
    members_only: bool,
) -> None:
    settings.MEMBERS_ONLY = members_only
    browser, page = visit(bob), f"/l/{list_id}/edit"
    assert 'name="exclusive" checked' in browser.get(page).text
    assert "by alice" not in browser.get("/home").text

    browser.post(page, {"name": "Near"})

    assert 'name="exclusive" checked' not in browser.get(page).text
    assert "by alice" in browser.get("/home").text
