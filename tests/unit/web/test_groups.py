"""The pages of groups, without scripts."""

import pytest
from django.test import Client
from pytest_django import Settings

from accounts.models import MemberGroup, User
from tests.support.features.drafts import posted
from tests.support.features.groups import list_members, post_to, remove
from tests.support.features.moderation import make_moderator
from tests.support.features.timelines import Person
from tests.support.visitors.html_forms import submit
from tests.unit.web.conftest import Visit
from tweets.models import Draft, Tweet


@pytest.fixture
def browser(visit: Visit, bob: User) -> Client:
    return visit(bob)


def test_a_site_without_groups_does_not_mention_them(browser: Client) -> None:
    assert "/g/" not in (page := browser.get("/home").text)
    assert 'href="/groups"' not in page


def test_a_moderator_creates_a_group_and_fills_it(
    visit: Visit, alice: User, bob: User, carol: User, settings: Settings
) -> None:
    settings.MEMBERS_ONLY = True
    browser = visit(make_moderator("mona"))
    page = browser.post("/g/new", {"name": "Under 12", "key": "one"}, follow=True).text
    assert 'value="carol"' in page
    assert 'value="mona"' not in page

    refused = browser.post(
        "/g/under-12/add", {"usernames": "@alice, bop", "ticked": ["carol"]}
    ).text
    browser.post("/g/under-12/add", {"usernames": "@alice;\r\nbob", "ticked": ["carol"]})

    assert "cannot add: bop. Nobody was added." in refused
    assert ">@alice\nbop\ncarol</textarea>" in refused
    assert list_members(MemberGroup.objects.get()) == ["alice", "bob", "carol", "mona"]


def test_an_outsider_can_only_ask_to_join(
    juniors: MemberGroup, leader: Person, visit: Visit, carol: User
) -> None:
    post_to(juniors, leader)

    page = visit(carol).get("/g/juniors").text

    assert 'href="/messages/@alice"' in page
    assert "Training" not in page


def test_opening_a_group_takes_its_dot_away(
    browser: Client, juniors: MemberGroup, leader: Person
) -> None:
    post_to(juniors, leader)
    assert 'class="news"' in browser.get("/home").text

    assert "Training is at six" in browser.get("/g/juniors").text

    assert 'class="news"' not in browser.get("/home").text


@pytest.mark.parametrize("path", ["/g/juniors", "/compose?group={group}", "/compose?reply={tweet}"])
def test_the_group_is_fixed_on_its_pages(
    browser: Client, juniors: MemberGroup, leader: Person, path: str
) -> None:
    page = browser.get(path.format(group=juniors.id, tweet=post_to(juniors, leader)))

    submit(page, content="I will come")

    assert 'value="followers"><' not in page.text.replace(" ", "")
    assert Tweet.objects.get(content="I will come").group_id == juniors.id


@pytest.mark.parametrize("form", ["home", "group", "reply", "draft"])
def test_after_a_removal_an_open_form_keeps_its_text_and_asks_for_an_audience(
    browser: Client, juniors: MemberGroup, leader: Person, member: Person, form: str
) -> None:
    paths = {"group": "/g/juniors", "reply": f"/compose?reply={post_to(juniors, leader, 'First')}"}
    page = browser.get(paths.get(form, "/home"))
    values = {"content": "a secret", "visibility": f"group:{juniors.id}"}
    if form == "draft":
        submit(page, **values, do="save")
        page = browser.get(f"/drafts/{Draft.objects.get().id}")
    remove(juniors, member)

    for changes in (values, {}, {}):
        page = submit(page, **changes)
        assert "a secret" in page.text
        assert "Choose who can see it" in page.text
        assert posted() == ["First"]

    submit(page, visibility="followers")
    assert Tweet.objects.get(content="a secret").visibility == "followers"


def test_an_old_page_does_not_take_a_draft_out_of_its_group(
    browser: Client, juniors: MemberGroup
) -> None:
    submit(browser.get("/home"), content="a secret", do="save")
    old_page, new_page = (browser.get(f"/drafts/{Draft.objects.get().id}") for _ in range(2))
    submit(new_page, visibility=f"group:{juniors.id}", do="save")

    submit(old_page)

    assert (posted(), Draft.objects.get().group_id) == ([], juniors.id)
    assert "Juniors" in browser.get("/drafts").text


def test_the_search_field_stays_in_the_group(browser: Client, juniors: MemberGroup) -> None:
    assert browser.get("/g/juniors?q=boat")["Location"] == "/explore?q=group%3Ajuniors+boat"


def test_an_edit_after_a_removal_keeps_its_text(
    browser: Client, juniors: MemberGroup, member: Person
) -> None:
    page = browser.get(f"/@bob/{post_to(juniors, member)}/edit")
    remove(juniors, member)

    page = submit(page, content="Training is at seven")

    assert (page.status_code, posted()) == (404, ["Training is at six"])
    assert "Training is at seven</textarea>" in page.text


@pytest.mark.parametrize("path", ["", "/members"])
def test_each_page_has_the_description_and_a_pen_for_the_group(
    browser: Client, juniors: MemberGroup, path: str
) -> None:
    MemberGroup.objects.update(description="<b>Times</b>: https://example.com/plan")

    page = browser.get(f"/g/juniors{path}").text

    assert "&lt;b&gt;Times" in page
    assert f'href="/compose?group={juniors.id}"' in page
