"""An edit that keeps a poll's options deletes no vote from another server."""

import pytest

from common.fediverse.ids import tweet_uri, user_uri
from tests.support.features.questions import counts_of, vote_for
from tweets.models import Tweet

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache

OPTIONS = ["Tea", "Coffee"]
FORM = {"content": "Which one?", "poll_1": "Tea", "poll_2": "Coffee"}


@pytest.fixture
def id(fediverse, alice, bob, dora, sign_in, post):
    """alice's poll, in which bob chose tea and dora coffee."""
    id = post("Wich?", poll={"options": OPTIONS})
    sign_in(bob).post(f"/tweet/{id}/vote", {"choices": [0]})
    poll = {"id": tweet_uri(id), "attributedTo": user_uri(alice.id)}
    fediverse.send(dora, "Create", vote_for(dora, poll, "Coffee"))
    return id


@pytest.fixture
def count(fediverse, id):
    return lambda: [*counts_of(fediverse.get(tweet_uri(id)).json()).values()]


def test_a_new_text_keeps_all_votes(as_alice, id, count):
    response = as_alice.patch(f"/tweet/{id}", {"content": "Which?", "reset_votes": True})

    assert (response.json()["tweet"]["content"], count()) == ("Which?", [1, 1])


def test_hiding_the_results_is_refused(as_alice, id, count):
    response = as_alice.patch(f"/tweet/{id}", {"poll": {"options": OPTIONS, "hide_totals": True}})

    assert (response.status_code, count()) == (422, [1, 1])
    assert "other servers have voted" in response.text


@pytest.mark.parametrize("change", [{"options": OPTIONS[::-1]}, {"multiple": True}])
def test_a_change_that_other_servers_see_resets_the_votes(as_alice, id, count, change):
    as_alice.patch(f"/tweet/{id}", {"poll": {"options": OPTIONS, "hide_totals": True} | change})

    assert as_alice.get(f"/tweet/{id}").json()["tweet"]["poll"]["num_voters"] == 0


def test_a_remote_vote_of_an_earlier_round_keeps_nothing(as_alice, bob, sign_in, id, count):
    as_alice.patch(f"/tweet/{id}", {"poll": {"options": ["Beer", "Wine"]}})
    sign_in(bob).post(f"/tweet/{id}/vote", {"choices": [0]})

    as_alice.patch(f"/tweet/{id}", {"content": "Which?", "reset_votes": True})

    assert count() == [0, 0]


def test_the_page_asks_before_an_added_option_resets_remote_votes(alice, visit, id, count):
    browser, url, form = visit(alice), f"/@alice/{id}/edit", FORM | {"poll_3": "Milk"}

    assert "This change resets the poll." in browser.post(url, form).text
    browser.post(url, form | {"votes": "reset"})

    assert count() == [0, 0, 0]


def test_a_new_text_on_the_page_keeps_the_votes(alice, visit, id, count):
    visit(alice).post(f"/@alice/{id}/edit", FORM | {"votes": "reset"})

    assert (Tweet.objects.get().content, count()) == ("Which one?", [1, 1])


def test_the_page_refuses_to_hide_the_results_without_asking(alice, visit, id):
    page = visit(alice).post(f"/@alice/{id}/edit", FORM | {"poll_hide_totals": "on"}).text

    assert ("other servers have voted" in page, "the votes" in page) == (True, False)
