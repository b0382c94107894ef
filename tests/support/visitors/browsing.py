"""Helpers that act as a user in a Playwright browser."""

import secrets
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from urllib.parse import urljoin

from playwright.sync_api import APIResponse, Locator, Page, expect

from accounts.auth import demo_password
from deploy.local.pages import read_version_header

PASSWORD = "ferry to the islands"
# Below a short feed, Home shows the site's newest tweets. Other tests may have used the same words.
TWEET = "article.tweet:not(#others *)"


def post_form(page: Page, url: str, **options: Any) -> APIResponse:
    """Posts a form with the page's cookies and the site's version, without leaving the page."""
    help_page = page.request.get(urljoin(url, "/help"))
    headers = read_version_header(help_page.text()) | options.pop("headers", {})
    return page.request.post(url, headers=headers, **options)


@dataclass
class Visitor:
    page: Page
    problems: list[str]  # console errors, which fail the test at its end
    username: str = ""

    def register(self) -> Visitor:
        """Posts the sign-up form without loading a page, which saves half a test's time."""
        self.username = f"u{secrets.token_hex(5)}"
        form = {
            "username": self.username,
            "email": f"{self.username}@example.com",
            "password": PASSWORD,
        }
        response = post_form(self.page, "/signup", form=form, max_redirects=0)
        assert response.headers.get("location") == "/welcome", response.text()
        return self

    def sign_up(self) -> Visitor:
        """Signs up through the page, as a newcomer does."""
        self.username = f"u{secrets.token_hex(5)}"
        self.page.goto("/signup")
        self.page.get_by_label("Username").fill(self.username)
        self.page.get_by_label("E-mail").fill(f"{self.username}@example.com")
        self.page.get_by_label("Password").fill(PASSWORD)
        self.page.get_by_role("main").get_by_role("button", name="Create account").click()
        self.page.wait_for_url("/welcome")
        return self.explore()

    def explore(self) -> Visitor:
        self.page.goto("/explore")  # waits for the scripts, so that keyboard shortcuts work
        return self

    def become(self, username: str) -> Visitor:
        """Logs in as a demo user by posting the form, without loading a page."""
        self.username = username
        form = {"email": demo_password.email_of(username), "password": demo_password.PASSWORD}
        response = post_form(self.page, "/login", form=form, max_redirects=0)
        assert response.headers.get("location") == "/home", response.text()
        return self

    def log_in(self, username: str, password: str = demo_password.PASSWORD) -> Visitor:
        self.username = username
        self.page.goto("/login")
        self.page.get_by_label("E-mail").fill(demo_password.email_of(username))
        self.page.get_by_label("Password").fill(password)
        self.page.get_by_role("main").get_by_role("button", name="Log in", exact=True).click()
        self.page.wait_for_url("/home")
        return self

    def post(self, text: str) -> Locator:
        """Posts from the home page, and returns the new tweet."""
        if not self.page.url.endswith("/home"):
            self.page.goto("/home")
        self.page.get_by_label("What is happening?").fill(text)
        self.page.get_by_role("button", name="Post", exact=True).click()
        # Match the author too, because the tab Everybody shows the tweets of other tests, which
        # may have the same words.
        name = self.page.locator("body").get_attribute("data-visitor")
        own_name = self.page.locator(f':scope > header .name[href="/@{name}"]')
        tweet = self.page.locator(TWEET, has_text=text, has=own_name).first
        expect(tweet).to_be_visible()
        return tweet

    def tweet(self, text: str) -> Locator:
        return self.page.locator(TWEET, has_text=text).first


# The type of the fixture `open_browser`.
OpenBrowser = Callable[..., Visitor]
