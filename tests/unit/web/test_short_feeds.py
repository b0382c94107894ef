"""Home continues a short feed with the site's newest tweets."""

import pytest

from accounts.models import User
from common.http.pagination import DEFAULT_LIMIT
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit


@pytest.mark.parametrize("first_step", ["post", "follow", "repost"])
def test_a_first_step_does_not_empty_home(
    alice: User, bob: User, carol: User, visit: Visit, drain: Drain, first_step: str
) -> None:
    newcomer = Person(carol)
    Person(alice).post("Welcome, all")
    id = (newcomer if first_step == "post" else Person(bob)).post("First words")
    if first_step == "follow":
        newcomer.follow(Person(bob))
    if first_step == "repost":
        newcomer.repost(id)
    drain()

    page = visit(carol).get("/home").text

    assert "Welcome, all" in page
    assert page.count("First words") == 1
    assert page.count("Find people to follow") == 1


def test_the_section_is_left_out_if_it_has_nothing_new(
    alice: User, visit: Visit, drain: Drain
) -> None:
    Person(alice).post()
    drain()

    assert "New on" not in visit(alice).get("/home").text


def test_a_tweet_that_the_feed_hides_does_not_return_below_it(
    alice: User, bob: User, visit: Visit, drain: Drain
) -> None:
    Person(bob).follow(Person(alice))
    Person(bob).mute_word("hail", action="hide", contexts=["home"])
    Person(alice).post("So much hail")
    drain()

    assert "So much hail" not in visit(bob).get("/home").text


@pytest.mark.parametrize("context", ["home", "public"])
def test_a_muted_word_applies_below_the_feed(
    alice: User, carol: User, visit: Visit, drain: Drain, context: str
) -> None:
    Person(carol).mute_word("hail", action="hide", contexts=[context])
    Person(alice).post("So much hail")
    Person(alice).post("So much sun")
    drain()

    page = visit(carol).get("/home").text

    assert ("So much hail" in page, "So much sun" in page) == (False, True)


def test_a_feed_of_several_pages_stands_alone(
    alice: User, carol: User, visit: Visit, drain: Drain
) -> None:
    for number in range(DEFAULT_LIMIT + 1):
        Person(alice).post(f"Note {number}")
    Person(carol).post()
    drain()

    assert "New on" not in visit(alice).get("/home").text
