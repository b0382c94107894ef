"""Push notifications in Chromium. The test supplies the subscription, and delivers the pushes."""

import json
import re
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import CDPSession, Page, Worker, expect

from deploy.local.conditions import wait_until
from tests.support.features.push import ENDPOINT, Device
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

PAGE = "/settings/notifications"
# Chromium would ask its maker's push service.
SUPPLY_SUBSCRIPTION = """
PushManager.prototype.subscribe = async () => ({ toJSON: () => (%s) });
"""
# The headless shell says "denied", whatever was granted.
GRANT = 'Object.defineProperty(Notification, "permission", { value: "granted" });'
LIST_SHOWN = (
    "async () => (await registration.getNotifications()).map((one) => [one.title, one.body])"
)
# Chromium forgets a notification if it is asked for the list while it is about to show it.
COUNT_SHOWN = """() => {
    const show = registration.showNotification.bind(registration);
    self.numShown = 0;
    registration.showNotification = (...all) => show(...all).then(() => (self.numShown += 1));
}"""
CLICK = """async () => {
    const [notification] = await registration.getNotifications();
    const event = new NotificationEvent("notificationclick", { notification });
    event.waitUntil = () => {};  // refused for an event that a script has made
    dispatchEvent(event);
}"""


def open_settings(open_browser: OpenBrowser, *, script: str = GRANT, **options: Any) -> Visitor:
    """Nobody notifies this visitor, so the site sends nothing to the endpoint."""
    visitor = open_browser(**options).register()
    subscription = Device(f"{ENDPOINT}/{visitor.username}").subscription
    visitor.page.add_init_script(script + SUPPLY_SUBSCRIPTION % json.dumps(subscription))
    visitor.page.goto(PAGE)
    return visitor


def turn_on(page: Page) -> Worker:
    with page.context.expect_event("serviceworker") as started:
        page.get_by_role("button", name="Turn on").click()
    expect(page.get_by_text("This device gets push notifications")).to_be_visible()
    wait_until(lambda: page.evaluate("localStorage.getItem('push')"))
    return started.value


def find_registration(page: Page) -> tuple[CDPSession, str]:
    session, found = page.context.new_cdp_session(page), []
    session.on(
        "ServiceWorker.workerRegistrationUpdated",
        lambda event: found.extend(event["registrations"]),
    )
    session.send("ServiceWorker.enable")
    wait_until(lambda: page.evaluate("0") or found)  # a call lets Playwright deliver events
    return session, found[0]["registrationId"]


def prepare_delivery(page: Page, worker: Worker) -> Callable[[str], list[list[str]]]:
    """The function delivers a push, and returns the title and body of each shown notification."""
    session, registration_id = find_registration(page)
    origin = page.evaluate("location.origin")
    worker.evaluate(COUNT_SHOWN)

    def deliver(data: str) -> list[list[str]]:
        before = worker.evaluate("numShown")
        message = {"origin": origin, "registrationId": registration_id, "data": data}
        session.send("ServiceWorker.deliverPushMessage", message)
        wait_until(lambda: worker.evaluate("numShown") > before)
        return worker.evaluate(LIST_SHOWN)

    return deliver


@pytest.mark.long
@pytest.mark.usefixtures("whole_browser")
def test_a_push_is_shown_once_and_opens_its_tweet(open_browser: OpenBrowser, shots: Path) -> None:
    visitor = open_settings(open_browser, script="", permissions=["notifications"])
    page, worker = visitor.page, turn_on(visitor.page)
    examine(visitor, shots / "push")
    path = visitor.post("The first snow").locator("a.when").get_attribute("href")
    deliver = prepare_delivery(page, worker)

    for body in ("Tea?", "<b>Tea?</b>"):
        push = {"id": "1", "title": "Bob replied to you", "body": body, "url": path}
        assert deliver(json.dumps(push)) == [["Bob replied to you", body]]
    worker.evaluate(CLICK)
    page.wait_for_url(path)

    assert deliver("unreadable") == [["You have a new notification", ""]]
    page.goto("/settings")
    page.get_by_role("main").get_by_role("button", name="Log out").click()
    wait_until(lambda: worker.evaluate(LIST_SHOWN) == [])


@pytest.mark.long
@pytest.mark.usefixtures("whole_browser")
def test_a_chat_shows_its_newest_push_until_it_is_read(open_browser: OpenBrowser) -> None:
    page = open_settings(open_browser, script="", permissions=["notifications"]).page
    worker = turn_on(page)
    page.goto("/messages/@bob")
    page.locator("#chat-box [name=content]").fill("Tea?")
    page.keyboard.press("Enter")
    page.wait_for_url(re.compile(r"/messages/\d+"))
    chat = page.evaluate("location.pathname")
    page.goto("/home")
    deliver = prepare_delivery(page, worker)

    for id, newest in (("9", "9"), ("11", "11"), ("10", "11")):
        push = {"id": id, "tag": "chat-1", "title": "Bob", "body": id, "url": chat}
        assert deliver(json.dumps(push)) == [["Bob", newest]]
    deliver(json.dumps({"id": "12", "tag": "sender-1", "title": "Carol", "url": "/@carol"}))

    page.goto(chat)
    wait_until(lambda: worker.evaluate(LIST_SHOWN) == [["Carol", ""]])


def test_pages_renew_a_lost_subscription_until_it_is_turned_off(open_browser: OpenBrowser) -> None:
    page = open_settings(open_browser, permissions=["notifications"]).page
    page.get_by_label("Likes").check()
    turn_on(page)
    wait_until(lambda: page.evaluate("sessionStorage.getItem('pushRenewedAt')"))
    post_form(page, PAGE, form={"off": ""})  # as if the server had ended it
    page.evaluate("sessionStorage.clear()")

    with page.expect_response(f"{PAGE}/renew"):
        page.goto("/home")

    page.goto(PAGE)
    expect(page.get_by_label("Likes")).to_be_checked()
    page.get_by_role("button", name="Turn off").click()
    expect(page.get_by_text("This device gets no push notifications")).to_be_visible()
    assert page.evaluate("localStorage.getItem('push')") is None


def test_a_refused_permission_is_explained(open_browser: OpenBrowser) -> None:
    page = open_settings(open_browser, script="").page
    page.context.grant_permissions([])

    page.get_by_role("button", name="Turn on").click()

    expect(page.get_by_role("alert")).to_contain_text("does not allow notifications")


def test_the_pages_can_be_installed_and_say_when_they_are_offline(
    open_browser: OpenBrowser,
) -> None:
    visitor = open_settings(open_browser, permissions=["notifications"])
    page, worker = visitor.page, turn_on(visitor.page)
    manifest = page.request.get(page.locator("[rel=manifest]").get_attribute("href")).json()
    assert [page.request.get(icon["src"]).ok for icon in manifest["icons"]] == [True] * 3
    assert page.context.new_cdp_session(page).send("Page.getAppManifest")["errors"] == []

    offline = worker.evaluate("""async () => {
        const failing = new Request("/home", { signal: AbortSignal.abort() });
        return (await loadPage(failing)).text();
    }""")

    assert "No connection" in offline
    assert visitor.username not in offline
