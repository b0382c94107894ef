"""Pages draw the custom emoji of another server, in the size of the text and from this site."""

import json

import httpx
import pytest

from deploy.local.conditions import wait_until
from tests.browser.steps import ignore_status
from tests.browser.test_federation import address, emil, follow_alice  # noqa: F401 fixtures
from tests.support.features.federating import SITE_URL
from tests.support.features.link_previews import image_route
from tests.support.samples.media import transparent
from tests.support.servers.loopback_sites import respond
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import PASSWORD

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

LIST_HEIGHTS = """() => [...document.querySelectorAll('main .emoji:not([alt=":lost:"])')]
  .filter((image) => image.checkVisibility())
  .map((image) => image.naturalWidth && image.height / parseFloat(getComputedStyle(image).fontSize))
"""


def test_emoji_fit_into_their_lines(address, emil, open_browser, shots):  # noqa: F811
    emil.peer.routes |= {"/cat": respond(200, transparent()), "/wide": image_route((600, 100))}
    tags = [
        {"type": "Emoji", "name": f":{name}:", "icon": {"url": f"{emil.peer.url}/{name}"}}
        for name in ("cat", "wide", "lost")
    ]
    field = {"type": "PropertyValue", "name": "Pet :cat:", "value": "Mo :cat:"}
    emil.document |= {
        "name": "Emil :cat:",
        "summary": "Hi :cat:",
        "attachment": [field],
        "tag": tags,
    }
    alice = open_browser(base_url=address).log_in("alice", PASSWORD)
    page = alice.page
    for name in ("Dismiss", "Share"):
        with page.expect_navigation():
            page.get_by_role("button", name=name, exact=True).click()
    follow_alice(emil, address)
    uri = emil.peer.take()[0]["actor"]
    poll = {"type": "Question", "oneOf": [{"name": "Tea :cat:"}, {"name": ":wide:"}]}
    for properties in ({"summary": "Food :cat:"}, poll):
        note = emil.note("Ahoy :cat::cat: :wide: and :lost: too", mentions=[uri], **properties)
        note["tag"] += tags
        body = json.dumps(emil.activity("Create", note)).encode()
        headers = emil.sign(f"{SITE_URL}/ap/inbox", body) | {"host": "localhost"}
        httpx.post(f"{address}/ap/inbox", content=body, headers=headers).raise_for_status()

    def shows_all(path):
        page.goto(path)
        return page.get_by_text("Ahoy").count() == 2 and all(page.evaluate(LIST_HEIGHTS))

    for name, path in (("profile", f"/@{emil.handle}"), ("notifications", "/notifications")):
        wait_until(lambda path=path: shows_all(path))
        assert all(1 < height < 1.5 for height in page.evaluate(LIST_HEIGHTS))
        examine(alice, shots / f"remote-emoji-{name}")
    ignore_status(alice, 404)  # the lost emoji
