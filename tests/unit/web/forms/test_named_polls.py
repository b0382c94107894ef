"""Polls that show who voted, on pages without scripts."""

import pytest

from accounts.models import User
from tests.support.features.polls import ask, read_poll, read_voters, vote
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit
from tweets.models import Draft, Tweet, Vote

pytestmark = pytest.mark.django_db(transaction=True)  # a commit invalidates the cache

FORM = {"content": "When?", "poll_shows_voters": "on"} | {
    f"poll_{day}": f"<b>May {day}" for day in range(1, 11)
}


def test_a_vote_is_cast_changed_shown_and_withdrawn(alice: User, bob: User, visit: Visit) -> None:
    author, voter = visit(alice), visit(bob)
    page = author.post("/compose", FORM)["Location"]
    id = Tweet.objects.get().id
    card = voter.get(page).text
    assert card.index("Others see your vote") < card.index("Vote for")
    assert f'formaction="/t/{id}/vote?round=0&amp;named"' in card

    for choice in (0, 9):
        voter.post(f"/t/{id}/vote?round=0&named", {f"choice_{id}": choice})

    assert read_voters(Person(alice), id) == {"bob": [9]}
    table = author.get(f"{page}/voters").text.partition("<table>")[2]
    assert 'href="/@bob"' in table
    assert "&lt;b&gt;May 10</th>" in table
    assert "Withdraw vote" not in voter.post(f"/t/{id}/withdraw", follow=True).text
    assert not Vote.objects.exists()


def test_a_card_without_the_warning_casts_no_vote(alice: User, bob: User, visit: Visit) -> None:
    id = ask(Person(alice), shows_voters=True)

    part = visit(bob).post(
        f"/t/{id}/vote?round=0", {f"choice_{id}": "1"}, headers={"HX-Request": "true"}
    )

    assert "Others see your vote in this poll" in part.text
    assert not Vote.objects.exists()


def test_an_option_is_unticked_in_one_of_two_cards(alice: User, visit: Visit) -> None:
    id = ask(Person(alice), shows_voters=True, multiple=True)
    vote(Person(alice), id, 0, 1)
    changed_card, other_card = [0, 2], [0, 1]

    visit(alice).post(
        f"/t/{id}/vote?named", {f"choice_{id}": changed_card + other_card, f"had_{id}": [0, 1] * 2}
    )

    assert read_voters(Person(alice), id) == {"alice": changed_card}


def test_a_secret_poll_has_no_table(alice: User, bob: User, visit: Visit) -> None:
    id = ask(Person(alice))
    vote(Person(bob), id, 0)

    assert "Who voted" not in visit(alice).get(f"/@alice/{id}").text
    assert visit(alice).get(f"/@alice/{id}/voters").status_code == 404


def test_names_and_hidden_results_exclude_each_other(alice: User, visit: Visit) -> None:
    refused = visit(alice).post("/compose", FORM | {"poll_hide_totals": "on"})

    assert refused.status_code == 422
    assert "A poll that shows who voted cannot hide its results" in refused.text
    assert 'name="poll_shows_voters" checked' in refused.text
    assert 'name="poll_10" value="&lt;b&gt;May 10"' in refused.text


def test_a_draft_and_an_edit_keep_the_flag_and_ten_options(alice: User, visit: Visit) -> None:
    author = visit(alice)
    poll = {"options": list("abcdefghij"), "shows_voters": True}
    Person(alice).client.post("/users/me/drafts", {"parts": [{"content": "?", "poll": poll}]})
    draft_page = author.get(f"/drafts/{Draft.objects.get().id}").text
    assert 'name="poll_shows_voters" checked' in draft_page
    assert 'name="poll_10" value="j"' in draft_page

    page = author.post("/compose", FORM)["Location"]
    id = Tweet.objects.get().id
    vote(Person(alice), id, 9)
    assert 'name="poll_10" value="&lt;b&gt;May 10"' in author.get(f"{page}/edit").text
    assert author.post(f"{page}/edit", FORM | {"poll_expires_in": "300"}).status_code == 302

    edited_poll = read_poll(Person(alice), id)
    assert (edited_poll["shows_voters"], edited_poll["choices"]) == (True, [9])


DATES = {"content": "When?", "poll_shows_voters": "on", "poll_1": "May 1", "poll_2": "May 2"}


@pytest.fixture
def poll_id(alice: User, bob: User, visit: Visit) -> int:
    visit(alice).post("/compose", DATES)
    id = Tweet.objects.get().id
    vote(Person(bob), id, 1)
    return id


def test_a_further_date_is_saved_without_a_question(
    poll_id: int, alice: User, visit: Visit
) -> None:
    saved = visit(alice).post(f"/@alice/{poll_id}/edit", DATES | {"poll_3": "May 3"}, follow=True)

    assert 'Vote for </span><span dir="auto">May 3' in saved.text
    assert read_voters(Person(alice), poll_id) == {"bob": [1]}


@pytest.mark.parametrize("added", [{}, {"poll_3": "May 3"}], ids=["text", "text and date"])
def test_a_new_text_keeps_the_votes(
    poll_id: int, alice: User, visit: Visit, added: dict[str, str]
) -> None:
    visit(alice).post(f"/@alice/{poll_id}/edit", DATES | added | {"content": "When do we row?"})

    assert Tweet.objects.get().content == "When do we row?"
    assert read_voters(Person(alice), poll_id) == {"bob": [1]}


def test_a_changed_date_needs_a_confirmation(poll_id: int, alice: User, visit: Visit) -> None:
    form = DATES | {"content": "When do we row?", "poll_2": "May 9"}

    warned = visit(alice).post(f"/@alice/{poll_id}/edit", form)

    assert "This change resets the poll. 1 person has voted" in warned.text
    assert read_voters(Person(alice), poll_id) == {"bob": [1]}


def test_a_corrected_question_keeps_secret_votes_and_tells_the_voters(
    alice: User, bob: User, visit: Visit, drain: Drain
) -> None:
    id = ask(Person(alice))
    vote(Person(bob), id, 0)

    visit(alice).post(f"/@alice/{id}/edit", {"content": "Which one?"})
    drain()

    assert (Tweet.objects.get().content, read_poll(Person(bob), id)["choices"]) == (
        "Which one?",
        [0],
    )
    assert "edited a poll that you voted in" in visit(bob).get("/notifications").text
