"""The end of a remote person's host stays in sight, however long the handle is."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import expect

from deploy.local.conditions import wait_until
from tests.clients.running import ONLY_LOOPBACK
from tests.support.commands import run
from tests.support.features.federating import SITE_URL
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, Server, start
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, post_form

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]

HOST = "our.site.very.long.evil.example"
HANDLE = f"{'alice'.ljust(64, 'm')}@{HOST}"
SEED = f"""
from accounts.models import User
from tests.support.features.remote import make_remote_tweet, make_remote_user
alice = User.objects.get(username="alice")
poser, other = make_remote_user("{HANDLE}"), make_remote_user("bob@{HOST}")
make_remote_tweet(poser, "For you", to=[alice], visibility="mentioned")
make_remote_tweet(poser, "For both", to=[alice, other], visibility="mentioned")
print(make_remote_tweet(poser, "Trust me", to=[alice]).id)
"""
# Returns, for each displayed text with the host, its element's HTML if the host's end is cut off.
FIND_CUT_HOSTS = """host => {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), results = [];
  for (let node; node = walker.nextNode(); ) {
    if (!node.data.includes(host) || !node.parentElement.checkVisibility()) continue;
    const range = new Range(), end = node.data.lastIndexOf(host) + host.length;
    range.setStart(node, end - 1);
    range.setEnd(node, end);
    const { left, right } = range.getBoundingClientRect();
    let isCut = left < 0 || right > innerWidth;
    for (let box = node.parentElement; box; box = box.parentElement) {
      const clips = getComputedStyle(box).overflowX !== "visible";
      isCut ||= clips && right > box.getBoundingClientRect().right + 1;
    }
    results.push(isCut ? node.parentElement.outerHTML : "");
  }
  return results;
}"""
# With an empty list of domains, the site sends no request.
VARIABLES = FAST_SIGNUP_ENV | {
    "FEDERATION": "listed",
    "SITE_URL": SITE_URL,
    "PYTHONPATH": str(ONLY_LOOPBACK),
}


@pytest.fixture
def server(tmp_path: Path, empty_data: Path) -> Iterator[Server]:
    with start("serve", tmp_path, "--no-seed", copy_of=empty_data, **VARIABLES) as server:
        yield server


def seed(server: Server) -> str:
    """Stores the remote people and their posts. Returns the id of the public one."""
    environment = EMBEDDED_BACKENDS_ENV | VARIABLES | {"DATA_DIR": str(server.data)}
    result = run("manage.py", "shell", "-c", SEED, environment=environment)
    assert result.returncode == 0, result.stderr
    return result.stdout.split()[-1]


def test_no_page_cuts_a_host(server: Server, open_browser: OpenBrowser, shots: Path) -> None:
    alice = open_browser(base_url=server.address)
    page = alice.page
    form = {"username": "alice", "email": "alice@example.com", "password": PASSWORD}
    post_form(page, "/signup", form=form)
    id = seed(server)
    post_form(page, "/compose", form={"content": "Look", "quote": id})
    wait_until(lambda: "Trust me" in page.request.get("/notifications").text())

    def look(name: str, path: str = "") -> None:
        if path:
            page.goto(path)
        for width in (1280, 390):
            page.set_viewport_size({"width": width, "height": 740})
            page.screenshot(path=shots / f"names-{name}-{width}.png")
            assert set(page.evaluate(FIND_CUT_HOSTS, "evil.example")) == {""}, name
            assert page.evaluate("document.documentElement.scrollWidth") <= width, name
            assert page.locator(".bar:visible").first.bounding_box()["height"] < 740 / 4, name

    look("quote", "/@alice")
    look("notifications", "/notifications")
    look("people", "/explore?q=alice&tab=people")
    look("picker", "/messages/new?q=alice")
    look("reply", f"/compose?reply={id}")
    for name in ("block", "mute", "report", "note", "lists"):
        look(name, f"/@{HANDLE}/{name}")
    look("chats", "/messages")
    look("chat", f"/messages/@{HANDLE}")
    page.get_by_label("Options of this chat").click()
    look("chat-menu")
    look("group", f"/messages/@{HANDLE},bob@{HOST}")
    look("thread", f"/t/{id}")
    assert "evil.example: " in page.title()[:50]
    page.locator("#focus summary").last.click()
    look("menu")
    look("profile", f"/@{HANDLE}")
    page.locator(".act.reply").first.click()
    expect(page.get_by_label("Post your reply")).to_be_visible()
    look("dialog")

    page.goto("/compose")
    field, option = page.get_by_label("What is happening?"), page.locator(".options li")
    field.press_sequentially("@alicem")
    expect(option.first).to_contain_text(HANDLE)
    look("completion")
    for typed, completed in (("@bob@ou", f"@bob@{HOST} "), ("@bob@our.site", "@bob@our.site\n")):
        field.fill(typed)
        expect(option.filter(has_text="bob@")).to_be_visible()
        field.press("Enter")
        expect(field).to_have_value(completed)
