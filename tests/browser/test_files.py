"""Documents and sound on a phone. Only alice, the demo's administrator, may post documents."""

import secrets
from pathlib import Path

import pytest
from playwright.sync_api import FilePayload, Locator, expect

from accounts.auth import demo_password
from tests.browser.test_chats import url_of
from tests.browser.test_groups import PHONE, Team, team  # noqa: F401 fixture
from tests.browser.test_uploading import allow_refusals, press, wait_until_ready
from tests.support.engines.members import NewMember
from tests.support.engines.tabs import Tab
from tests.support.samples.documents import HTML, PDF
from tests.support.samples.media import sound
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import OpenBrowser, post_form

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

MINUTES = "Minutes_2026-03.pdf"
# The first share fails as it does on an iPhone when the download has taken too long.
INSTALLED_IPHONE_APP = """
navigator.standalone = true;
navigator.share = async ({ files: [file] }) => {
  if (!window.hasFailed) throw ((window.hasFailed = true), new DOMException("", "NotAllowedError"));
  window.shared = [file.name, file.type, file.size];
};
"""


def file(name: str, content: bytes) -> FilePayload:
    return {"name": name, "mimeType": "application/octet-stream", "buffer": content}


def choose(form: Locator, *files: FilePayload) -> None:
    form.locator("[name=content]").focus()  # unfolds a composer
    with form.page.expect_file_chooser() as chooser:
        form.locator(".attach-file").click()
    assert ".mp3" in str(chooser.value.element.get_attribute("accept"))
    chooser.value.set_files(files)


def test_the_minutes_are_posted_with_a_poll_and_found_again(
    open_browser: OpenBrowser,
    team: Team,  # noqa: F811
    tmp_path: Path,
) -> None:
    secretary, member = open_browser(viewport=PHONE).become("alice"), open_browser(viewport=PHONE)
    team.add(member.register().username)
    page, form = secretary.page, secretary.page.locator("main .composer")
    page.goto(f"/g/{team.name}")

    form.locator("[name=content]").fill("Are they right?")
    choose(form, file(MINUTES, PDF), file("Agenda.pdf", HTML))
    expect(form.locator("[data-state=failed]")).to_contain_text("or a document (PDF, DOCX")
    allow_refusals(secretary)
    examine(secretary, tmp_path / "composer")
    press(form, "Remove Agenda.pdf")
    form.get_by_title("Poll").click()
    for number, option in enumerate(("Yes", "No"), 1):
        form.locator(f"[name=poll_{number}]").fill(option)
    form.locator(".send .button").click()
    expect(secretary.tweet("Are they right?")).to_contain_text("PDF · 1.")

    member.page.goto(f"/g/{team.name}")
    member.page.get_by_role("link", name="Files", exact=True).click()
    expect(member.page.get_by_role("link", name=MINUTES)).to_be_visible()
    expect(member.page.locator(".tabs [aria-current]")).to_have_text("Newest")
    examine(member, tmp_path / "files")
    with member.page.expect_download() as download:
        member.page.get_by_role("link", name=MINUTES).click()
    assert (download.value.suggested_filename, download.value.path().read_bytes()) == (MINUTES, PDF)


def test_a_phone_without_scripts_posts_a_document(open_browser: OpenBrowser) -> None:
    page = open_browser(viewport=PHONE, java_script_enabled=False).become("alice").page
    name = f"{secrets.token_hex(4)}.pdf"
    page.goto("/compose")

    page.get_by_label("Add pictures or other files").click()
    page.get_by_label("File 1", exact=True).set_input_files(file(name, PDF))
    press(page, "Post")

    page.goto("/@alice")
    expect(page.get_by_role("link", name=name)).to_be_visible()


def test_the_installed_iphone_app_shares_and_never_navigates(open_browser: OpenBrowser) -> None:
    page = open_browser(viewport=PHONE).register().page
    page.add_init_script(INSTALLED_IPHONE_APP)
    page.goto("/explore?q=rye+has:file")
    row, url, downloads = page.get_by_role("link", name="Rye bread.pdf"), page.url, []
    page.on("download", lambda download: downloads.append(download))

    row.click()
    row.get_by_text("Open").click()

    expect(row.get_by_text("Open")).to_be_hidden()
    name, type, size = page.evaluate("window.shared")
    assert (name, type, size > 1000) == ("Rye bread.pdf", "application/pdf", True)
    assert (page.url, downloads) == (url, [])


@pytest.mark.parametrize("place", ["post", "chat"])
def test_a_playing_sound_survives_a_like_and_an_edit(
    open_browser: OpenBrowser, place: str, tmp_path: Path
) -> None:
    singer, listener = (open_browser(viewport=PHONE).register() for _ in range(2))
    post_form(listener.page, f"/@{singer.username}/follow")
    singer.page.goto("/home" if place == "post" else url_of(listener))
    form = singer.page.locator("main .composer, #chat-box")
    choose(form, file("Rehearsal.mp3", sound(seconds=90)))
    wait_until_ready(form, 1)
    press(form, "Post" if place == "post" else "Send")
    id = singer.page.locator(".tweet:has(audio)").first.get_attribute("data-id")
    page = listener.page
    page.goto(f"/t/{id}" if place == "post" else url_of(singer))
    card = page.locator(".tweet:has(audio)")
    expect(card).to_contain_text("Rehearsal")
    examine(listener, tmp_path / "sound")

    with page.expect_response("**/sounds.js"):
        page.evaluate("(window.player = document.querySelector('audio')).play()")
    post_form(page, f"/t/{id}/like")
    media_id = str(card.locator("audio").get_attribute("data-sound"))
    edit = {"content": "From bar 12", "media_id": media_id, "media_alt": ""}
    post_form(singer.page, f"/@{singer.username}/{id}/edit", form=edit)
    expect(card).to_contain_text("From bar 12")

    seconds = page.evaluate("player.currentTime")
    page.wait_for_function("start => player.currentTime > start + 0.5", arg=seconds)
    assert page.evaluate("document.querySelector('audio') === player && !player.paused")


def test_other_engines_post_play_and_seek_a_sound(
    tab: Tab, new_member: NewMember, tmp_path: Path
) -> None:
    tab.become(member := new_member())
    (path := tmp_path / "Rehearsal.mp3").write_bytes(sound(seconds=30))
    tab.go("/compose")
    tab.choose_files("Add a document or sound file", path)
    tab.find("[data-state=ready]", text="Rehearsal.m4a")
    tab.press("Post", within=".composer")
    tab.wait(lambda: "<audio" in member.read(f"/@{member.username}"), "post the sound")
    tab.go(f"/@{member.username}")

    player = tab.find("audio")
    if not tab.run("""return arguments[0].canPlayType('audio/mp4; codecs="mp4a.40.2"')""", player):
        pytest.skip("this browser cannot decode AAC: install gstreamer1.0-libav")
    tab.run("Object.assign(arguments[0], { muted: true }).play()", player)
    tab.wait(lambda: tab.run("return arguments[0].currentTime > 0", player), "play")
    tab.run("arguments[0].currentTime = 20", player)
    tab.wait(lambda: tab.run("return arguments[0].currentTime > 20.2", player), "seek")


def test_other_engines_post_and_find_the_minutes(
    tab: Tab, new_member: NewMember, tmp_path: Path
) -> None:
    member = new_member()
    name = f"Minutes_{member.username}.pdf"
    member.submit("/logout")
    member.submit("/login", email=demo_password.email_of("alice"), password=demo_password.PASSWORD)
    tab.become(member)
    (path := tmp_path / name).write_bytes(PDF)
    tab.go("/compose")
    tab.choose_files("Add a document or sound file", path)
    tab.find("[data-state=ready]", text=name)
    tab.press("Post", within=".composer")
    search = "/explore?tab=newest&q=has:file"
    tab.wait(lambda: name in member.read(search), "index the minutes")

    tab.go(search)

    row = tab.find("a.file-row", text=name)
    script = "return fetch(arguments[0].href).then((r) => r.blob()).then((file) => file.size)"
    assert tab.run(script, row) == len(PDF)
    tab.take_screenshot().save(tmp_path / "minutes.png")
