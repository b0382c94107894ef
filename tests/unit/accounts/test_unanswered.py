"""The organizers of a named poll see who has not answered it."""

import csv
import io

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from accounts import services as accounts
from accounts.models import User
from common.ids import new_ids
from mastodon_api.ids import status_id
from tests.support.factories import UserFactory
from tests.support.features import groups
from tests.support.features.groups import juniors, leader, member  # noqa: F401 fixtures
from tests.support.features.moderation import make_moderator
from tests.support.features.polls import OPTIONS, vote
from tests.support.features.timelines import Person
from tests.support.visitors.third_party import app_of
from tests.unit.web.conftest import visit  # noqa: F401 fixture
from tweets.models import Vote

NAMED = {"options": OPTIONS, "shows_voters": True}
CONFIRMATION = {"options": ["I have read this"], "shows_voters": True}


@pytest.fixture
def call(juniors, leader):  # noqa: F811
    return leader.post("Who comes?", group_id=str(juniors.id), poll=NAMED)


def ask(person, id, **query):
    return person.client.get(f"/tweet/{id}/unanswered", query)


def list_missing(person, id):
    page = ask(person, id).json()
    return [user["username"] for user in page["users"]], page["total"]


def read_table(browser, id):
    response = browser.get(f"/@alice/{id}/voters.csv")
    assert response.content.startswith(b"\xef\xbb\xbf")
    return list(csv.reader(io.StringIO(response.content.decode("utf-8-sig"))))


def test_the_list_follows_the_votes_and_the_members(call, juniors, leader, member, carol):  # noqa: F811
    assert list_missing(leader, call) == (["bob"], 1)
    vote(member, call, 0)
    assert list_missing(leader, call) == ([], 0)
    groups.add(juniors, carol)
    assert list_missing(leader, call) == (["carol"], 1)
    member.client.delete(f"/tweet/{call}/vote")
    first_page = ask(leader, call, limit=1).json()
    second_page = ask(leader, call, limit=1, cursor=first_page["next"]).json()
    assert [page["users"][0]["username"] for page in (first_page, second_page)] == ["bob", "carol"]
    assert (second_page["total"], second_page["next"]) == (2, None)
    vote(member, call, 0)
    groups.remove(juniors, carol)
    assert list_missing(leader, call) == ([], 0)
    leader.client.patch(f"/tweet/{call}", {"poll": {"options": ["Yes", "No"]}})
    assert list_missing(leader, call) == (["bob"], 1)
    accounts.suspend(user_id=member.id)
    assert list_missing(leader, call) == ([], 0)


def test_a_block_hides_the_name_but_not_the_number(call, leader, member, alice, visit):  # noqa: F811
    member.block(leader)

    assert list_missing(leader, call) == ([], 1)
    assert read_table(visit(alice), call)[1][:2] == ["(hidden)", ""]
    assert "A block hides" in visit(alice).get(f"/@alice/{call}/voters?missing").text


def test_only_the_organizers_get_the_list(call, juniors, leader, member, carol, settings):  # noqa: F811
    outsider, moderator = Person(carol), Person(make_moderator("mona"))
    people = (leader, member, outsider, moderator)
    polls = {
        "of a member": member.post(group_id=str(juniors.id), poll=NAMED),
        "secret": leader.post(group_id=str(juniors.id), poll={"options": OPTIONS}),
        "public": member.post(poll=NAMED),
        "unlisted": moderator.post(poll=NAMED, visibility="unlisted"),
    }

    def list_statuses(id):
        return [ask(person, id).status_code for person in people]

    assert list_statuses(call) == [200, 403, 404, 404]
    assert list_statuses(polls["of a member"]) == [200, 200, 404, 404]
    assert list_statuses(polls["secret"]) == list_statuses(polls["public"]) == [404] * 4
    settings.MEMBERS_ONLY = True
    assert list_statuses(polls["public"]) == [403, 403, 403, 200]
    assert list_statuses(polls["unlisted"]) == [404] * 4
    assert list_missing(moderator, polls["public"]) == (["alice", "carol", "mona"], 3)


def test_the_list_takes_as_many_queries_for_5000_members_as_for_20(db, settings):
    settings.MEMBERS_ONLY = True
    moderator = Person(make_moderator("mona"))
    id = moderator.post(poll=NAMED)

    def count_queries(num_newcomers):
        ids = list(new_ids(num_newcomers))
        User.objects.bulk_create(User(id=n, username=f"m{n}", email=f"{n}@a.example") for n in ids)
        Vote.objects.bulk_create(Vote(tweet_id=id, user_id=n, choices="0") for n in ids[::2])
        ask(moderator, id)  # fills the cache
        with CaptureQueriesContext(connection) as queries:
            total = ask(moderator, id).json()["total"]
        return len(queries), total

    (small, small_total), (large, large_total) = count_queries(20), count_queries(4980)
    assert (large, small_total, large_total) == (small, 10, 2500)


def test_the_csv_has_a_row_for_everybody_and_names_stay_text(
    juniors,  # noqa: F811
    leader,  # noqa: F811
    member,  # noqa: F811
    alice,
    bob,
    visit,  # noqa: F811
):
    groups.add(juniors, UserFactory.create(username="eve", display_name="a;=1+1"))
    id = leader.post(group_id=str(juniors.id), poll=NAMED | {"options": ["10/3", "=A1"]})
    vote(member, id, 1)

    titles, missing, voter = read_table(visit(alice), id)

    assert titles[:5] == ["Name", "Username", "Option 1: 10/3", "Option 2: =A1", "Time (UTC)"]
    assert missing == ["a;'=1+1", "eve", "", "", "", "", "", "1"]
    time = f"{Vote.objects.get().voted_at:%Y-%m-%d %H:%M}"
    assert voter[1:] == ["bob", "0", "1", time, "0", "0", "1"]
    assert visit(bob).get(f"/@alice/{id}/voters.csv").status_code == 403
    groups.remove(juniors, member)
    assert read_table(visit(alice), id)[2][-1] == "0"
    assert "Not in the group" in visit(alice).get(f"/@alice/{id}/voters").text


def test_only_a_named_poll_may_have_one_option(leader):  # noqa: F811
    def post(poll):
        return leader.client.post("/tweet", {"content": "Rules", "poll": poll})

    secret = post({"options": ["a", "b"]}).json()["tweet"]["id"]

    assert post(CONFIRMATION).status_code == 200
    assert list(post({"options": ["a"]}).json()["error"]["fields"]) == ["poll"]
    for poll in (CONFIRMATION, {"options": ["a"]}):
        assert leader.client.patch(f"/tweet/{secret}", {"poll": poll}).status_code == 422


@pytest.mark.django_db(transaction=True)  # a commit invalidates the cache
def test_an_app_confirms_and_an_edit_marks_that_until_it_is_repeated(
    juniors,  # noqa: F811
    leader,  # noqa: F811
    alice,
    bob,
    visit,  # noqa: F811
):
    id = leader.post("The rules", group_id=str(juniors.id), poll=CONFIRMATION)
    browser, app, page = visit(alice), app_of(bob), f"/@alice/{id}/voters"
    poll_id = app.get(f"statuses/{status_id(id)}")["poll"]["id"]

    def is_marked():
        [_, row] = read_table(browser, id)
        assert ("Before the last edit" in browser.get(page).text) == (row[-2] == "1")
        return row[-2] == "1"

    assert app.post(f"polls/{poll_id}/votes", choices=[0])["voters_count"] == 1
    assert not is_marked()
    leader.edit(id, "The rules", poll=CONFIRMATION | {"expires_in": 999_999})
    assert not is_marked()
    app_of(alice).put(f"statuses/{status_id(id)}", poll={"options": ["I agree"], "expires_in": 999})
    vote(Person(bob), id, 0)
    leader.edit(id, "The new rules")
    assert is_marked()
    assert "1 answer is from before" in " ".join(browser.get(f"{page}?missing").text.split())
    vote(Person(bob), id, 0)
    assert not is_marked()
    assert "1 confirmation<" in browser.get(f"/@alice/{id}").text
    assert "Everybody has answered" in browser.get(f"{page}?missing").text
