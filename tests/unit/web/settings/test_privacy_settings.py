"""The switches of the page Privacy, and the pages on which they act."""

import pytest
from django.test import Client

from accounts.models import User
from tests.support.features.timelines import Person
from tests.unit.web.conftest import Visit
from tweets import trending_tweets

PRIVACY = "/settings/privacy"
# A browser sends the hidden input, and then the checkbox if it is checked.


@pytest.mark.parametrize("kind", ["followers", "following"])
def test_a_hidden_list_says_why_it_is_empty(
    visit: Visit, alice: User, bob: User, kind: str
) -> None:
    Person(alice).follow(Person(bob))
    Person(bob).follow(Person(alice))
    browser = visit(alice)

    browser.post(PRIVACY, {"hides_follows": "on"})

    page = Client().get(f"/@alice/{kind}").text
    assert ("@alice has chosen to hide this list." in page, "@bob" in page) == (True, False)
    assert "Nobody on this list can be shown." in Client().get(f"/@bob/{kind}").text
    assert "@bob" in browser.get(f"/@alice/{kind}").text


def test_explore_has_the_trending_tweets_of_discoverable_users(
    visit: Visit, alice: User, bob: User
) -> None:
    Person(bob).like(Person(alice).post("Liked words"))
    Person(alice).post("Unnoticed words")

    def read_trending() -> str:
        trending_tweets.invalidate()
        return Client().get("/explore?tab=trending").text

    page = read_trending()
    assert ("Liked words" in page, "Unnoticed words" in page) == (True, False)
    visit(alice).post(PRIVACY)
    assert "No posts are trending" in read_trending()
