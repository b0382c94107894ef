"""Looking at pictures."""

from io import BytesIO

import pytest
from PIL import Image
from playwright.sync_api import Route, expect

from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.demo]


def post(
    visitor: Visitor, *colours: str, size: tuple[int, int] = (48, 32), **fields: object
) -> str:
    api = visitor.page.request
    login = {"email": f"{visitor.username}@example.com", "password": PASSWORD}
    headers = {"Authorization": f"Bearer {api.post('/users/login', data=login).json()['token']}"}
    ids = []
    for colour in colours:
        image = BytesIO()
        Image.new("RGB", size, colour).save(image, "JPEG")
        file = {"name": "a.jpg", "mimeType": "image/jpeg", "buffer": image.getvalue()}
        answer = api.post("/media", headers=headers, multipart={"alt": colour, "file": file})
        ids.append(answer.json()["media"]["id"])
    body = {"media_ids": ids, "visibility": "unlisted", **fields}
    return api.post("/tweet", headers=headers, data=body).json()["tweet"]["id"]


def test_pictures_load_in_place_and_open_in_the_viewer(
    open_browser: OpenBrowser,
) -> None:
    alice = open_browser().register()
    page, held = alice.page, list[Route]()
    post(alice, "red", "green", "blue", sensitive=True)
    post(alice, "teal")
    page.route("**/media/files/**", lambda route: held.append(route))
    page.goto(f"/@{alice.username}", wait_until="domcontentloaded")
    before = page.locator("#feed").bounding_box()
    page.unroute("**/media/files/**")  # lets the held requests go on
    expect(page.get_by_alt_text("teal")).to_have_js_property("naturalWidth", 48)
    assert page.locator("#feed").bounding_box() == before
    expect(page.get_by_alt_text("teal")).to_be_in_viewport()

    page.get_by_text("ALT", exact=True).first.click()
    expect(page.get_by_text("teal")).to_be_visible()
    green = page.get_by_role("link", name="green")
    expect(green).to_be_hidden()
    page.get_by_text("Sensitive media").click()
    green.click()
    expect(page.get_by_role("dialog", name="Picture 2 of 3")).to_be_visible()
    page.keyboard.press("ArrowRight")
    expect(page.get_by_role("dialog").get_by_alt_text("blue")).to_be_in_viewport(ratio=0.9)

    page.go_back()
    expect(page.get_by_role("dialog")).to_be_hidden()
    expect(green).to_be_focused()


@pytest.mark.parametrize(("width", "density"), [(390, 3), (1280, 2)])
def test_an_upright_photo_is_whole_and_sharp(
    open_browser: OpenBrowser, width: int, density: int
) -> None:
    alice = open_browser(viewport={"width": width, "height": 900}).register()
    post(alice, "teal", size=(3024, 4032))

    alice.page.goto(f"/@{alice.username}")

    photo = alice.page.get_by_alt_text("teal")
    box = photo.bounding_box()
    assert box["width"] / box["height"] == pytest.approx(3 / 4, abs=0.005)
    expect(photo).to_have_js_property("naturalWidth", 960)
    assert 960 / (box["width"] * density) >= 0.85


@pytest.mark.parametrize(
    ("tab", "opener"), [("", ".text > .gallery a"), ("", ".quoted .gallery a"), ("/media", ".tile")]
)
def test_the_viewer_has_the_text_and_the_buttons_of_the_pictures_tweet(
    open_browser: OpenBrowser, tab: str, opener: str
) -> None:
    alice = open_browser().register()
    page, dialog = alice.page, alice.page.get_by_role("dialog")
    id = post(alice, "red", "green", content="Our new boat")
    post(alice, content="Look at this", quote_of=id)
    page.goto(f"/@{alice.username}{tab}")

    page.locator(opener).first.click()
    expect(dialog).to_have_accessible_name("Picture 1 of 2")
    expect(dialog.get_by_text("Our new boat")).to_be_in_viewport()
    dialog.get_by_role("button", name="Like, 0 so far").click()
    expect(dialog.locator('[formaction$="/unlike"]')).to_be_visible()
    dialog.get_by_label("Repost or quote").click()
    dialog.get_by_role("button", name="Repost", exact=True).click()
    expect(dialog.locator(".repost.on")).to_be_visible()
    expect(page.locator(f'[data-actions="{id}"] .like:not(.on)')).to_have_count(0)

    dialog.get_by_role("link", name="Reply, 0 so far").click()
    expect(dialog.locator("textarea").first).to_be_focused()
    expect(dialog.get_by_text("Our new boat")).to_be_visible()
