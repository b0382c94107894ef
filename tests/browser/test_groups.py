"""Groups in a browser. Alice, the demo's administrator, makes a new group for each test."""

import secrets
from dataclasses import dataclass

import pytest
from playwright.sync_api import expect

from tests.support.engines.members import NewMember
from tests.support.engines.tabs import Tab
from tests.support.visitors.browsing import TWEET, OpenBrowser, Visitor, post_form
from tests.support.visitors.composing import choose_audience

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

PHONE = {"width": 390, "height": 740}


@dataclass
class Team:
    leader: Visitor
    name: str  # it is also the slug

    def submit(self, path: str = "", **form: str) -> None:
        response = post_form(self.leader.page, f"/g/{path}", form=form, max_redirects=0)
        assert response.status == 302, response.text()

    def add(self, username: str) -> None:
        self.submit(f"{self.name}/add", usernames=username)


@pytest.fixture
def team(open_browser: OpenBrowser) -> Team:
    team = Team(open_browser().become("alice"), f"team{secrets.token_hex(4)}")
    team.submit("new", name=team.name)
    return team


def test_a_groups_page_offers_only_its_own_new_posts(open_browser: OpenBrowser, team: Team) -> None:
    writer, reader = open_browser().register(), open_browser().register()
    team.add(f"{writer.username} {reader.username}")
    post_form(reader.page, f"/@{writer.username}/follow")
    reader.page.goto(f"/g/{team.name}")
    writer.post("For everybody")

    writer.page.get_by_label("What is happening?").fill("For the team")
    choose_audience(writer.page.locator("main .composer"), team.name)
    writer.page.get_by_role("button", name=f"Post to {team.name}").click()

    expect(writer.tweet("For the team").get_by_role("link", name=team.name)).to_be_visible()
    reader.page.locator(".new-items").click()
    expect(reader.page.locator(f"{TWEET} .content")).to_have_text(["For the team"])


def test_the_floating_pen_writes_in_the_group(open_browser: OpenBrowser, team: Team) -> None:
    member = open_browser(viewport=PHONE).register()
    team.add(member.username)
    member.page.goto(f"/g/{team.name}")

    member.page.get_by_role("link", name="Post", exact=True).click()
    dialog = member.page.get_by_role("dialog")
    dialog.get_by_label("What is happening?").fill("From the pen")
    dialog.get_by_role("button", name=f"Post to {team.name}").click()

    expect(member.tweet("From the pen").locator(".group-name")).to_contain_text(team.name)


def test_after_a_removal_an_autosave_asks_for_an_audience(
    open_browser: OpenBrowser, team: Team
) -> None:
    member = open_browser().register()
    page, form = member.page, member.page.locator("main .composer")
    team.add(member.username)
    page.goto("/home")
    page.get_by_label("What is happening?").fill("Our tactics")
    choose_audience(form, team.name)
    team.submit(f"{team.name}/members/{member.username}")

    for _ in range(2):
        page.reload()
        expect(form.locator(".audiences summary")).to_contain_text("Choose who can see it")
        page.get_by_label("What is happening?").press("!")
    form.get_by_role("button", name="Post", exact=True).click()

    expect(form.get_by_role("alert")).to_contain_text("The audience must be chosen")
    assert "Our tactics" not in page.request.get(f"/@{member.username}").text()
    choose_audience(form, "Followers")
    form.get_by_role("button", name="Post", exact=True).click()
    expect(member.tweet("Our tactics")).to_be_visible()
    member.problems[:] = [problem for problem in member.problems if "422" not in problem]


def test_a_phone_without_scripts_joins_posts_and_leaves(open_browser: OpenBrowser) -> None:
    member = open_browser(viewport=PHONE, java_script_enabled=False).register().explore()
    page, text = member.page, f"Hello from {member.username}"
    page.get_by_role("navigation", name="Main").locator("summary").click()
    page.get_by_role("link", name="Groups").click()
    page.get_by_role("link", name="Sunday ride").click()

    page.get_by_role("button", name="Join").click()
    page.get_by_role("button", name="Notify me of new posts", pressed=True).click()
    page.get_by_label("What is happening?").fill(text)
    page.get_by_role("button", name="Post to Sunday ride").click()
    member.tweet(text).get_by_role("link", name="Sunday ride").click()
    page.locator(".bar summary").click()
    page.get_by_role("link", name="Leave group").click()
    page.get_by_role("button", name="Leave group").click()

    expect(page.get_by_text("You have left “Sunday ride”.")).to_be_visible()


def test_other_engines_post_to_a_group(tab: Tab, new_member: NewMember) -> None:
    tab.become(member := new_member())
    tab.go("/g/sunday-ride")
    tab.press("Join")
    tab.find(".composer")

    tab.type("content", f"Hello from {member.username}")
    tab.press("Post to Sunday ride")

    tab.find(TWEET, text=f"Hello from {member.username}")
    tab.go("/home")
    tab.press("Sunday ride", within=".group-row")
    tab.wait_for_page("/g/sunday-ride")
