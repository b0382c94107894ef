"""Looking at pictures."""

import pytest
from playwright.sync_api import Route, expect

from tests.support.features.uploads import tiny_image
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.slow, pytest.mark.demo]


def post(visitor: Visitor, *colours: str, sensitive: bool = False) -> None:
    api = visitor.page.request
    login = {"email": f"{visitor.username}@example.com", "password": PASSWORD}
    headers = {"Authorization": f"Bearer {api.post('/users/login', data=login).json()['token']}"}
    ids = []
    for colour in colours:
        file = {"name": "a.jpg", "mimeType": "image/jpeg", "buffer": tiny_image(colour)}
        answer = api.post("/media", headers=headers, multipart={"alt": colour, "file": file})
        ids.append(answer.json()["media"]["id"])
    body = {"media_ids": ids, "sensitive": sensitive, "visibility": "unlisted"}
    assert api.post("/tweet", headers=headers, data=body).ok


def test_pictures_load_in_place_and_open_in_the_viewer(
    open_browser: OpenBrowser,
) -> None:
    alice = open_browser().register()
    page, held = alice.page, list[Route]()
    post(alice, "red", "green", "blue", sensitive=True)
    post(alice, "teal")
    page.route("**/media/files/**", lambda route: held.append(route))
    page.goto(f"/@{alice.username}/media", wait_until="domcontentloaded")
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
