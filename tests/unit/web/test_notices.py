"""The rows of the Notifications page."""

import pytest
from django.utils.html import strip_tags

from accounts import services
from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit


@pytest.mark.parametrize(("action", "followers"), [("accept_request", 1), ("refuse_request", 0)])
def test_a_follow_request_is_answered_in_its_notification(
    alice: User, bob: User, visit: Visit, drain: Drain, action: str, followers: int
) -> None:
    services.update_profile(user_id=alice.id, locked=True)
    Person(bob).follow(Person(alice))
    drain()
    client, button = visit(alice), f'formaction="/@bob/{action}"'
    assert button in client.get("/notifications").text

    page = client.post(f"/@bob/{action}", {"next": "/notifications"}, follow=True)

    assert page.redirect_chain == [("/notifications", 302)]
    assert button not in page.text
    assert User.objects.get(id=alice.id).num_followers == followers


@pytest.mark.parametrize("is_withdrawn", [False, True])
def test_the_row_confirms_only_an_answer_that_took_effect(
    alice: User, bob: User, visit: Visit, is_withdrawn: bool
) -> None:
    services.update_profile(user_id=alice.id, locked=True)
    Person(bob).follow(Person(alice))
    if is_withdrawn:
        Person(bob).unfollow(Person(alice))

    row = visit(alice).post("/@bob/accept_request", headers={"HX-Request": "true"}).text

    assert ("Accepted" in row) is not is_withdrawn


@pytest.mark.parametrize(
    ("names", "subject"),
    [(["Ann", "Ben"], "Ben and Ann"), (["Ann", "Ben", "Cem"], "Cem and 2 others")],
)
def test_two_people_are_named_and_more_are_counted(
    alice: User, visit: Visit, drain: Drain, names: list[str], subject: str
) -> None:
    id = Person(alice).post()
    for name in names:
        fan = Person(UserFactory.create(display_name=name))
        fan.follow(Person(alice))
        fan.like(id)
        drain()

    text = " ".join(strip_tags(visit(alice).get("/notifications").text).split())

    assert f"{subject} followed you" in text
    assert f"{subject} liked your" in text
