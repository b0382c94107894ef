"""The directory of a members-only site, in both APIs."""

from datetime import date

import pytest
from django.utils import timezone

from accounts import services
from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.visitors.third_party import AppClient, app_of


@pytest.fixture(autouse=True)
def _members_only(settings):
    settings.MEMBERS_ONLY = True


def names_of(users):
    return [user["username"] for user in users]


def test_it_pages_by_username_whatever_the_case(sign_in, alice, carol):
    UserFactory.create(username="Bert")
    client = sign_in(carol)

    first = client.get("/directory", {"limit": 2}).json()
    second = client.get("/directory", {"limit": 2, "cursor": first["next"]}).json()

    assert names_of(first["users"]) == ["alice", "Bert"]
    assert (names_of(second["users"]), second["next"]) == (["carol"], None)


@pytest.mark.parametrize(
    "cause", ["remote", "suspended", "hidden", "left", "blocked", "blocking", "undiscoverable"]
)
def test_both_apis_leave_out(sign_in, alice, bob, cause):
    columns = {
        "remote": {"handle": "bob@far.example"},
        "suspended": {"suspended_at": timezone.now()},
        "hidden": {"limited": True},
        "left": {"left_at": timezone.now()},
    }
    if cause in columns:
        User.objects.filter(id=bob.id).update(**columns[cause])
    elif cause == "undiscoverable":
        services.update_preferences(user_id=bob.id, discoverable=False)
    else:
        blocker, target = (alice, bob) if cause == "blocked" else (bob, alice)
        services.block(user_id=blocker.id, target_id=target.id)

    assert names_of(sign_in(alice).get("/directory").json()["users"]) == ["alice"]
    assert names_of(app_of(alice).get("directory")) == ["alice"]


def test_apps_get_the_most_recent_authors_or_the_newest_members(alice, bob, carol):
    User.objects.filter(id=alice.id).update(last_tweeted_on=date(2027, 1, 1))
    User.objects.filter(id=bob.id).update(last_tweeted_on=date(2027, 1, 2))
    newest_first = [user.username for user in User.objects.order_by("-id")]
    app = app_of(alice)

    assert names_of(app.get("directory", local="false")) == ["bob", "alice", "carol"]
    assert names_of(app.get("directory", order="new", offset=1, limit=1)) == newest_first[1:2]


@pytest.mark.parametrize(("name", "value"), [("order", "oldest"), ("offset", 10_001)])
def test_an_app_learns_which_parameter_is_wrong(alice, name, value):
    status, message = app_of(alice).refusal("GET", "directory", **{name: value})

    assert status in (400, 422)
    assert name in message


def test_a_malformed_cursor_is_named(sign_in, alice):
    response = sign_in(alice).get("/directory", {"cursor": "a\0"})

    assert response.status_code == 400
    assert "cursor" in response.text


def test_strangers_get_nobody(api, alice):
    assert api.get("/directory").status_code == 401
    assert AppClient().get("directory") == app_of(None).get("directory") == []


def test_a_public_site_has_none(settings, sign_in, alice):
    settings.MEMBERS_ONLY = False

    assert sign_in(alice).get("/directory").status_code == 404
    assert app_of(alice).get("directory") == []
