"""A private boost stays with the booster's followers."""

import pytest

from accounts import services
from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import app_of

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache


@pytest.mark.parametrize(
    ("is_locked", "wish"),
    [(True, {"visibility": "private"}), (True, {}), (False, {"visibility": "private"})],
)
def test_a_private_boost_stays_private_in_an_open_account(
    alice: User, bob: User, carol: User, drain: Drain, is_locked: bool, wish: dict[str, str]
) -> None:
    follower = UserFactory.create()
    services.follow(follower_id=follower.id, following_id=bob.id)
    Person(bob).client.patch("/users/me", {"locked": is_locked})
    id = app_of(alice).post("statuses", status="Snow")["id"]
    boost = app_of(bob).post(f"statuses/{id}/reblog", **wish)
    Person(bob).client.patch("/users/me", {"locked": False})
    drain()

    def read(user: User) -> tuple[int, int]:
        app = app_of(user)
        return len(app.get(f"accounts/{bob.id}/statuses")), len(
            app.get(f"statuses/{id}/reblogged_by")
        )

    assert (read(follower), read(carol)) == ((1, 1), (0, 0))
    assert read(alice)[1] == 1
    for _ in range(2):  # the second read comes from the cache
        assert app_of(carol).refusal("GET", f"statuses/{boost['id']}")[0] == 404
        [shown] = app_of(follower).get("timelines/home")
        assert (shown["id"], shown["visibility"]) == (boost["id"], "private")
    assert boost["visibility"] == "private"


@pytest.mark.parametrize("wishes", [("public", "private"), ("private", "public")])
def test_a_repeated_boost_narrows_and_never_widens(
    alice: User, bob: User, carol: User, wishes: tuple[str, str]
) -> None:
    id = app_of(alice).post("statuses", status="Snow")["id"]
    *_, boost = [app_of(bob).post(f"statuses/{id}/reblog", visibility=wish) for wish in wishes]
    assert (boost["visibility"], boost["reblog"]["reblogs_count"]) == ("private", 1)
    assert app_of(carol).get(f"statuses/{id}/reblogged_by") == []
