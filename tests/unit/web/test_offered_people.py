"""The pages do not offer people who have left, because nobody can write to them or follow them."""

import pytest
from django.test import Client

from accounts.models import User
from accounts.services import follow
from accounts.services.leaving import mark_as_left, readmit
from tests.support.factories import UserFactory
from tests.support.features.timelines import Person
from tests.unit.web.conftest import Visit

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache


@pytest.mark.parametrize("url", ["/complete?text=@bo", "/messages/new?q=bo", "/messages/new"])
def test_a_leaver_is_no_recipient_until_readmitted(
    alice: User, bob: User, visit: Visit, url: str
) -> None:
    follow(follower_id=alice.id, following_id=bob.id)

    mark_as_left(user_id=bob.id)
    assert "@bob" not in visit(alice).get(url).text

    readmit(user_id=bob.id)
    assert "@bob" in visit(alice).get(url).text


def test_leavers_do_not_take_the_places_of_members(alice: User, visit: Visit) -> None:
    rowers = [UserFactory.create(username=f"rower{number}") for number in range(13)]
    for rower in rowers[:6]:
        mark_as_left(user_id=rower.id)

    options = visit(alice).get("/complete?text=@rower").text

    assert [rower for rower in rowers if f'"@{rower.username}"' in options] == rowers[6:12]


def test_a_newcomer_is_not_asked_to_follow_a_leaver(
    alice: User, bob: User, carol: User, visit: Visit
) -> None:
    Person(bob).post()
    Person(carol).post()
    mark_as_left(user_id=bob.id)

    page = visit(alice).get("/welcome/people").text

    assert ("@bob" in page, "@carol" in page) == (False, True)


def test_the_search_still_finds_a_leaver(alice: User, bob: User, visit: Visit) -> None:
    mark_as_left(user_id=bob.id)

    assert "has left" in visit(alice).get("/explore?q=bob").text


def test_an_empty_search_for_recipients_names_the_reason(
    alice: User, bob: User, visit: Visit
) -> None:
    mark_as_left(user_id=bob.id)

    assert "who have left the site are not listed" in visit(alice).get("/messages/new?q=bob").text


def test_the_help_leads_a_leaver_from_the_login_to_their_data(client: Client) -> None:
    section = "if-you-have-left-or-are-suspended"

    assert f"/help/your-data#{section}" in client.get("/help/logging-in").text
    assert f'id="{section}"' in client.get("/help/your-data").text
