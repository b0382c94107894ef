"""The pages of muted words and lists, without scripts."""

import pytest

from accounts.models import Filter, ListMember, PeopleList, User
from tests.support.features.timelines import Person
from tests.support.features.tweets import write
from tests.unit.web.conftest import Visit

PAGE = "/settings/filters"
MARKUP, ESCAPED = "<u>rain", "&lt;u&gt;rain"


def test_a_word_is_muted_changed_and_unmuted(alice: User, bob: User, visit: Visit) -> None:
    client, tweet = visit(bob), write(alice, f"{MARKUP} #Weather")
    form = {"phrase": MARKUP, "effect": "warn", "duration": "3600", "contexts": ["public"]}

    refused = client.post(PAGE, form | {"contexts": []})
    assert "Choose at least one place" in refused.text
    assert f'value="{ESCAPED}"' in refused.text

    assert MARKUP not in client.post(PAGE, form, follow=True).text
    assert f"Muted: <bdi>{ESCAPED}</bdi>" in client.get("/explore").text
    assert 'value="#Weather"' in client.get(PAGE, {"tweet": tweet.id}).text

    made = Filter.objects.get()
    client.post(f"{PAGE}/{made.id}", form | {"effect": "hide", "duration": "keep"})
    assert Filter.objects.values_list("action", "until").get() == ("hide", made.until)
    for _ in range(2):
        assert "You mute no words" in client.post(f"{PAGE}/{made.id}/delete", follow=True).text


@pytest.mark.core
def test_a_list_is_made_filled_read_and_deleted(alice: User, bob: User, visit: Visit) -> None:
    client = visit(bob)
    write(alice, "The first snow.")

    assert "Search for a name" in client.post("/lists", {"name": "Weather"}, follow=True).text
    path = f"/l/{PeopleList.objects.get().id}"
    assert "Add @alice" in client.get(f"{path}/members?q=ali").text
    client.post(f"{path}/members/alice")
    assert "Remove @alice" in client.get(f"{path}/members?q=ali").text

    renamed = client.post(f"{path}/edit", {"name": MARKUP}, follow=True).text
    assert "The first snow." in renamed
    assert ESCAPED in renamed
    assert MARKUP not in renamed
    assert visit(alice).get(path).status_code == 404
    assert "You have no lists yet" in client.post(f"{path}/delete", follow=True).text


def test_a_profile_moves_its_person_between_lists(alice: User, bob: User, visit: Visit) -> None:
    Person(bob).make_list(alice, name="Old")
    other = Person(bob).make_list(name="Other")

    visit(bob).post("/@alice/lists", {"lists": [other], "name": "New"})

    new = PeopleList.objects.get(name="New").id
    assert {member.list_id for member in ListMember.objects.all()} == {other, new}
