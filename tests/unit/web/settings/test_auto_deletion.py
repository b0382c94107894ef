"""The page of automatic deletion counts first, and other pages warn."""

import pytest

from tests.support.factories import PASSWORD
from tests.unit.tweets.test_auto_deletion import write_old

PAGE = "/settings/auto-deletion"


def test_it_counts_asks_announces_and_stops(alice, visit):
    write_old(alice)
    browser = visit(alice)
    assert PAGE not in browser.get("/home").text
    assert "<b>1 post</b>" in browser.get(PAGE, {"after_days": 7}).text

    assert browser.post(PAGE, {"after_days": 7, "password": PASSWORD}).status_code == 302
    assert PAGE in browser.get("/home").text
    assert "will delete imported posts" in browser.get("/settings/data").text

    browser.post(PAGE, {"off": ""})
    assert PAGE not in browser.get("/home").text


@pytest.mark.parametrize("days", ["", "6", "soon", "9" * 30])
def test_a_wrong_number_is_shown_at_its_field(alice, visit, days):
    assert "after_days-error" in visit(alice).get(PAGE, {"after_days": days}).text
