"""People can see the password that they type."""

import pytest
from playwright.sync_api import expect

from tests.support.visitors.browsing import OpenBrowser

pytestmark = pytest.mark.browser


def test_each_field_is_shown_and_hidden_on_its_own(open_browser: OpenBrowser) -> None:
    page = open_browser().sign_up().page
    page.goto("/settings/password")

    page.get_by_role("button", name="Show new password").click()
    expect(page.get_by_label("New password")).to_have_attribute("type", "text")
    expect(page.get_by_label("Current password")).to_have_attribute("type", "password")

    page.get_by_role("button", name="Hide new password").press("Enter")
    expect(page.get_by_label("New password")).to_have_attribute("type", "password")


def test_a_refused_form_hides_the_password_and_can_show_it_again(open_browser: OpenBrowser) -> None:
    visitor = open_browser()
    page = visitor.page
    page.goto("/signup")
    password, show = page.get_by_label("Password"), page.get_by_role("button", name="Show password")
    page.get_by_label("Username").fill("two words")
    page.get_by_label("E-mail").fill("two@example.com")
    password.fill("a long password")
    show.click()
    expect(password).to_be_focused()

    password.press("Enter")
    expect(page.get_by_role("alert")).to_contain_text("no spaces")
    visitor.problems[:] = [problem for problem in visitor.problems if "422" not in problem]

    expect(password).to_have_attribute("type", "password")
    show.click()
    expect(password).to_have_attribute("type", "text")
    expect(password).to_have_value("a long password")


def test_there_is_no_button_without_scripts(open_browser: OpenBrowser) -> None:
    page = open_browser(java_script_enabled=False).page
    page.goto("/login")

    expect(page.get_by_label("Password")).to_be_visible()
    expect(page.get_by_role("button", name="Show password")).to_be_hidden()
