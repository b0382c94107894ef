"""Polls on pages without scripts."""

import pytest
from django.test import Client

from accounts.models import User
from tests.support.features.polls import ask, read_poll, vote
from tests.support.features.timelines import Person
from tests.unit.web.conftest import Visit
from tweets.models import Tweet


@pytest.mark.core
@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_a_poll_is_posted_voted_in_and_edited(alice: User, bob: User, visit: Visit) -> None:
    author, voter = visit(alice), visit(bob)
    form = {"content": "Which?", "poll_1": "<b>Tea", "poll_expires_in": "300"}
    refused = author.post("/compose", form)
    assert (refused.status_code, 'value="&lt;b&gt;Tea"' in refused.text) == (422, True)
    assert "A poll needs at least 2 options" in refused.text

    page = author.post("/compose", form | {"poll_3": "Coffee"})["Location"]
    id = Tweet.objects.get().id
    assert 'Vote for </span><span dir="auto">&lt;b&gt;Tea' in voter.get(page).text
    assert voter.post(f"/t/{id}/vote").status_code == 422
    assert "100%</b>" in voter.post(f"/t/{id}/vote", {f"choice_{id}": "1"}, follow=True).text
    assert "%</b>" not in Client().get(page).text
    assert "&lt;li&gt;&amp;lt;b&amp;gt;Tea" in Client().get("/@alice/rss").text

    assert 'name="poll_2" value="Coffee"' in author.get(f"{page}/edit").text
    for second, voters in (("Coffee", 1), ("Milk", 0)):
        author.post(
            f"{page}/edit", form | {"poll_2": second, "poll_expires_in": "", "votes": "reset"}
        )
        assert read_poll(Person(bob), id)["num_voters"] == voters


def test_an_outdated_card_gets_the_current_poll(alice: User, bob: User, visit: Visit) -> None:
    id = ask(Person(alice))
    vote(Person(bob), id, 0)

    part = visit(bob).post(f"/t/{id}/vote", {f"choice_{id}": "1"}, headers={"HX-Request": "true"})

    assert "You have already voted" in part.text
    assert "100%</b>" in part.text
