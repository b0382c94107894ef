"""The image of a remote post replaces its link on an open page."""

import json
import threading

import httpx
import pytest
from playwright.sync_api import expect

from deploy.local.conditions import wait_until
from tests.browser.test_federation import address, emil, follow_alice  # noqa: F401 fixtures
from tests.support.features.federating import SITE_URL
from tests.support.features.link_previews import image_route
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import PASSWORD

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]


def test_an_image_arrives_live_in_a_post_and_in_a_chat(address, emil, open_browser, shots):  # noqa: F811
    alice = open_browser(base_url=address).log_in("alice", PASSWORD)
    page, may_respond = alice.page, threading.Event()
    for name in ("Dismiss", "Share"):
        with page.expect_navigation():
            page.get_by_role("button", name=name, exact=True).click()
    follow_alice(emil, address)
    uri = emil.peer.take()[0]["actor"]
    emil.peer.routes["/b"] = lambda exchange: may_respond.wait(30) and image_route()(exchange)
    file = {"type": "Image", "url": f"{emil.peer.url}/b", "name": "A boat"}

    def send(path, **properties):
        may_respond.clear()
        note = emil.note("Ahoy", mentions=[uri], attachment=[file], **properties)
        body = json.dumps(emil.activity("Create", note)).encode()
        headers = emil.sign(f"{SITE_URL}/ap/inbox", body) | {"host": "localhost"}
        httpx.post(f"{address}/ap/inbox", content=body, headers=headers).raise_for_status()
        wait_until(lambda: page.goto(path) and page.get_by_text("Ahoy").count())

    def watch(name):
        link = page.locator(f'main a[href="{file["url"]}"]')
        expect(link).to_be_visible()
        may_respond.set()
        if name == "chat":  # alice does not follow the sender
            page.get_by_role("link", name="Show picture").click()
        expect(page.get_by_alt_text("A boat")).to_be_visible(timeout=30_000)
        expect(link).to_have_count(0)

    send(f"/@{emil.handle}")
    watch("post")
    send("/messages", to=[uri])
    page.locator(".chat-row", has_text="Ahoy").click()
    watch("chat")
    examine(alice, shots / "remote-image-chat")
