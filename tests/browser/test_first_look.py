"""The emoji button, the count, the floating pen, a chat's title, sharing, and the read line."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from deploy.local.conditions import wait_until
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.slow]

PHONE = {"width": 390, "height": 740}


def test_an_emoji_is_chosen_by_mouse_or_keyboard(open_browser: OpenBrowser, shots: Path) -> None:
    alice = open_browser().register()
    page = alice.page
    page.goto("/compose")
    text, button = page.locator("[name=content]"), page.get_by_role("button", name="Emoji")
    text.fill("Well done!")
    text.press("ArrowLeft")

    button.click()
    expect(page.get_by_role("button", name="party popper")).to_be_visible()
    examine(alice, shots / "emoji")
    page.get_by_role("button", name="party popper").click()
    expect(text).to_have_value("Well done🎉!")

    button.click()
    page.get_by_label("Search emoji").press_sequentially("rocket")
    page.keyboard.press("Enter")
    expect(text).to_have_value("Well done🎉🚀!")
    expect(text).to_be_focused()

    button.click()
    page.get_by_label("Search emoji").press("Escape")
    expect(page.get_by_label("Search emoji")).to_have_count(0)
    page.reload()
    expect(text).to_have_value("Well done🎉🚀!")


def test_a_phone_has_no_emoji_button_and_a_count_only_near_the_limit(
    open_browser: OpenBrowser,
) -> None:
    page = open_browser(viewport=PHONE, has_touch=True, is_mobile=True).register().page
    page.goto("/compose")
    counter = page.locator(".counter")
    expect(page.get_by_role("button", name="Add pictures or a video")).to_be_visible()
    expect(page.get_by_role("button", name="Emoji")).to_be_hidden()

    page.locator("[name=content]").fill("a" * 229)
    expect(counter).to_have_text("51")
    expect(counter).to_be_hidden()
    page.keyboard.type("a")
    expect(counter).to_be_visible()


def test_the_pen_floats_only_over_timelines(open_browser: OpenBrowser) -> None:
    alice = open_browser(viewport=PHONE).register()
    timelines = ["/home", "/explore", "/tags/snow", f"/@{alice.username}"]
    others = ["/notifications", "/settings", "/lists", "/about", f"/@{alice.username}/followers"]

    for path in timelines + others:
        alice.page.goto(path)
        expect(alice.page.locator(".side .compose")).to_be_visible(visible=path in timelines)


def test_a_chats_title_has_two_names_and_opens_the_list(
    open_browser: OpenBrowser, shots: Path
) -> None:
    names = [open_browser().register().username for _ in range(4)]
    alice = open_browser(viewport=PHONE).register()
    alice.page.goto(f"/messages/@{','.join(names)}")
    title = alice.page.locator("#chat-bar .members")
    assert sum(name in title.get_by_role("heading").inner_text() for name in names) == 2

    title.get_by_text("and 2 others").click()

    expect(title.get_by_role("link")).to_have_count(4)
    examine(alice, shots / "chat-members")


def test_a_shared_text_is_posted_only_by_its_button(open_browser: OpenBrowser) -> None:
    page = open_browser().register().page
    page.goto("/home")
    page.get_by_label("What is happening?").fill("Half a thought")

    page.goto("/share?text=From+another+app")
    page.get_by_role("main").get_by_role("button", name="Post", exact=True).click()

    expect(page.locator("#focus")).to_contain_text("From another app")
    page.goto("/home")
    expect(page.get_by_label("What is happening?")).to_have_value("Half a thought")


def test_the_next_visit_has_a_line_below_the_new_posts(
    open_browser: OpenBrowser, shots: Path
) -> None:
    alice, bob = open_browser().register(), open_browser().register()
    post_form(bob.page, f"/@{alice.username}/follow")
    alice.post("Before the visit")
    with bob.page.expect_response("**/home/position"):
        show_on_home(bob, "Before the visit")
    bob.explore()
    alice.post("After the visit")

    show_on_home(bob, "After the visit")

    expect(bob.page.locator(".read-line + .tweet")).to_contain_text("Before the visit")
    examine(bob, shots / "read-line")


def test_a_glance_at_home_does_not_move_the_line(open_browser: OpenBrowser) -> None:
    alice, bob = open_browser().register(), open_browser(viewport=PHONE).register()
    post_form(bob.page, f"/@{alice.username}/follow")
    post_form(
        bob.page, "/home/position", form={"entry_id": alice.post("Old").get_attribute("data-id")}
    )
    for number in range(8):
        post_form(alice.page, "/compose", form={"content": f"News {number}\n" * 4})
    urls = []
    bob.page.on("request", lambda request: urls.append(request.url))
    bob.page.clock.install()
    show_on_home(bob, "News 7")

    bob.page.clock.run_for(10_000)
    assert not [url for url in urls if url.endswith("/home/position")]
    bob.page.locator(".read-line").scroll_into_view_if_needed()
    with bob.page.expect_request("**/home/position"):
        bob.page.clock.run_for(10_000)


def show_on_home(visitor: Visitor, text: str) -> None:
    """Loads Home until the feed has received the post."""

    def has_post() -> bool:
        visitor.page.goto("/home")
        return visitor.tweet(text).count() > 0

    wait_until(has_post)
