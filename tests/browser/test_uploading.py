"""Pictures in the composer and in the profile's settings."""

import re

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import FilePayload, Locator, Page, expect

from tests.support.samples.form_files import is_all, stripes
from tests.support.samples.media import animated_gif
from tests.support.visitors.browsing import OpenBrowser, Visitor
from tests.support.visitors.composing import describe_picture, open_picture
from tests.support.visitors.intercepting import intercept

pytestmark = pytest.mark.browser

UPLOADS = "**/compose/media"
AXE = {"preload": False}  # preloading adds inline styles, which the pages forbid
HAND_OVER = """(element, [how, bytes]) => {
  const data = new DataTransfer();
  data.items.add(new File([new Uint8Array(bytes)], "image.png", { type: "image/png" }));
  const options = { bubbles: true, cancelable: true, dataTransfer: data, clipboardData: data };
  element.dispatchEvent(new (how === "drop" ? DragEvent : ClipboardEvent)(how, options));
}"""


@pytest.fixture
def alice(open_browser: OpenBrowser) -> Visitor:
    visitor = open_browser().register()
    visitor.page.goto("/home")
    return visitor


def png(content: bytes) -> FilePayload:
    return {"name": "photo.png", "mimeType": "image/png", "buffer": content}


def choose(form: Locator, *contents: bytes) -> None:
    form.locator("[name=content]").focus()  # unfolds a composer
    with form.page.expect_file_chooser() as chooser:
        form.get_by_role("button", name="Add pictures").click()
    chooser.value.set_files([png(content) for content in contents])


def press(place: Page | Locator, name: str) -> None:
    place.get_by_role("button", name=name, exact=True).click()


def wait_until_ready(form: Locator, count: int) -> None:
    expect(form.locator("[data-state=ready]")).to_have_count(count, timeout=30_000)


def read_posted(page: Page) -> dict:
    address = str(page.locator(".toast a").get_attribute("href"))
    return page.request.get(f"/tweet/{address.rpartition('/')[2]}").json()["tweet"]


def read_user(visitor: Visitor) -> dict:
    visitor.page.wait_for_url(f"**/@{visitor.username}")
    return visitor.page.request.get(f"/users/{visitor.username}").json()["user"]


def allow_refusals(visitor: Visitor) -> None:
    visitor.problems[:] = [one for one in visitor.problems if not re.search(r" 42[29] ", one)]


def test_an_edit_adds_moves_and_removes_pictures(alice: Visitor) -> None:
    page, form = alice.page, alice.page.get_by_role("dialog")
    choose(page.locator("main .composer"), stripes("red"), stripes("black"))
    describe_picture(page, 1, "red")
    tweet = alice.post("Stripes")

    page.on("dialog", lambda question: question.accept())
    for button in ("Close", "Save"):  # a removal that was not saved leaves the picture
        tweet.get_by_label("More").click()
        tweet.get_by_role("link", name="Edit").click()
        press(form, "Remove picture 2")
        choose(form, stripes("lime"))
        open_picture(form, 2).fill("lime")
        press(form, "Move picture 2 earlier")
        press(form, button)

    expect(tweet.locator(".gallery img").first).to_have_attribute("alt", "lime")
    expect(tweet.locator(".gallery img").last).to_have_attribute("alt", "red")
    expect(tweet.locator(".gallery img")).to_have_count(2)


def test_pictures_are_added_described_ordered_kept_and_posted(alice: Visitor) -> None:
    page, form = alice.page, alice.page.locator("main .composer")
    choose(form, stripes("red"), stripes("black"))
    page.locator("h1").evaluate(HAND_OVER, ["drop", list(stripes("lime"))])
    form.locator("[name=content]").evaluate(HAND_OVER, ["paste", list(stripes("blue"))])
    press(form, "Remove picture 2")
    for place, colour in enumerate(("red", "lime", "blue"), 1):
        open_picture(form, place).fill(colour)
    form.get_by_label("Move picture 3 earlier").press("Enter")
    page.keyboard.press("Enter")
    form.get_by_label("Mark as sensitive").check()
    wait_until_ready(form, 3)
    assert Axe().run(page, context=".composer", options=AXE).violations_count == 0

    page.reload()
    press(form, "Post")

    tweet = read_posted(page)
    assert (tweet["content"], tweet["sensitive"]) == ("", True)
    assert [one["alt"] for one in tweet["media"]] == ["blue", "red", "lime"]
    assert all(is_all(one["alt"], page.request.get(one["url"]).body()) for one in tweet["media"])
    expect(form.locator(".send .button")).to_be_disabled()
    page.reload()
    expect(form.locator(".attachments li")).to_have_count(0)


def test_a_reply_waits_for_an_upload_that_outlives_the_dialog(alice: Visitor) -> None:
    page, form = alice.page, alice.page.locator("dialog .composer")
    opener = alice.post("Show me").locator("[data-compose]")
    intercept(page, UPLOADS, lambda route: None)
    opener.click()
    choose(form, animated_gif())
    press(form, "Reply")
    page.keyboard.press("Escape")
    expect(page.locator(".toast")).to_contain_text("Not posted")

    opener.click()
    expect(form.get_by_role("progressbar")).to_be_visible()
    press(form, "Reply")
    expect(form.get_by_role("button", name="Posts when ready")).to_be_visible()
    page.unroute(UPLOADS)  # the request goes on

    tweet = read_posted(page)
    assert tweet["parent_id"]
    assert [one["kind"] for one in tweet["media"]] == ["gif"]


def test_a_picture_outlasts_a_busy_site_a_bad_file_and_a_refused_text(alice: Visitor) -> None:
    page, form = alice.page, alice.page.locator("main .composer")
    text = form.locator("[name=content]")
    intercept(page, UPLOADS, lambda route: route.fulfill(status=429), times=1)
    choose(form, stripes("red"), b"This is text.")
    press(form, "Post")
    expect(page.locator(".toast")).to_contain_text("an upload has failed", timeout=30_000)
    expect(form.locator(".error")).to_contain_text("JPEG")
    press(form, "Remove picture 2")
    text.fill("x" * 281)
    text.press("Control+Enter")
    expect(form.get_by_role("alert")).to_contain_text("280")

    text.fill("Shorter")
    press(form, "Post")

    assert len(read_posted(page)["media"]) == 1
    allow_refusals(alice)


def test_the_profile_takes_the_chosen_parts_also_after_a_refusal(alice: Visitor) -> None:
    page, file = alice.page, png(stripes("red", "lime", "blue"))
    page.goto("/settings/profile")
    page.get_by_label("Profile picture", exact=True).set_input_files(file)
    page.get_by_label("Crop of the profile picture").hover()
    page.mouse.down()
    page.mouse.move(0, 200)
    page.mouse.up()
    page.get_by_label("Banner", exact=True).set_input_files(file)
    page.get_by_label("Zoom of the banner").fill("4")
    page.get_by_label("Crop of the banner").focus()
    for _ in range(30):
        page.keyboard.press("ArrowRight")
    assert Axe().run(page, context=".form", options=AXE).violations_count == 0
    page.locator("[name=field_value]").first.fill("Lacks a name")
    press(page, "Save")
    page.get_by_text("Give each fact a name").wait_for()
    page.locator("[name=field_value]").first.fill("")

    press(page, "Save")

    user = read_user(alice)
    assert is_all("blue", page.request.get(user["avatar_url"]).body())
    assert is_all("red", page.request.get(user["header_url"]).body())
    page.goto("/settings/profile")
    page.get_by_label("Remove the banner").check()
    press(page, "Save")
    assert read_user(alice) == user | {"header_url": None}
    allow_refusals(alice)


def test_pictures_need_no_scripts(open_browser: OpenBrowser) -> None:
    alice = open_browser(java_script_enabled=False).register()
    page, file = alice.page, png(stripes("red", "lime", "blue"))
    page.goto("/home")
    page.get_by_label("What is happening?").click()
    page.locator(".files summary").click()
    page.get_by_label("File 1", exact=True).set_input_files(file)
    page.get_by_label("Description of file 1", exact=True).fill("Three squares")
    page.get_by_label("What is happening?").fill("x" * 281)
    press(page, "Post")
    page.get_by_label("Description of picture 1").wait_for()
    page.get_by_label("What is happening?").fill("")
    press(page, "Post")
    expect(page.get_by_alt_text("Three squares")).to_be_visible()

    page.goto("/settings/profile")
    page.get_by_label("Profile picture", exact=True).set_input_files(file)
    press(page, "Save")

    assert is_all("lime", page.request.get(read_user(alice)["avatar_url"]).body())
    allow_refusals(alice)


def test_a_refusal_uses_the_width_of_a_phone(alice: Visitor) -> None:
    alice.page.set_viewport_size({"width": 360, "height": 800})

    choose(alice.page.locator("main .composer"), *[stripes("red")] * 11)

    box = alice.page.locator(".toast").bounding_box()
    assert box
    assert 300 < box["width"] < 360
