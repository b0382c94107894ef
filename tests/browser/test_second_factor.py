"""Authenticator apps, passkeys, recovery codes and the list of sessions, on a phone."""

import re
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

import pytest
from playwright.sync_api import Page, expect

from accounts.auth import demo_password
from deploy.local import ports
from deploy.local.conditions import wait_until
from tests.browser.steps import Toot, add_app, ignore_status, press
from tests.support import commands
from tests.support.features.factors import code_of, next_code_of
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, Server, start
from tests.support.visitors.accessibility import RULES, examine, violations
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor, post_form

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]

PHONE = {"width": 390, "height": 740}
OVERVIEW = "/settings/security"
RESET_LINK = r"(/forgot\?link=\S+)"
# The virtual authenticator accepts autofill's offer at once, before a test can type or press.
WITHOUT_AUTOFILL = "(window.PublicKeyCredential ?? {}).isConditionalMediationAvailable = undefined"

Look = Callable[[Visitor, str], None]


class Authenticator:
    """Chromium's virtual authenticator, which keeps the passkeys of one tab."""

    def __init__(self, page: Page) -> None:
        self._session = page.context.new_cdp_session(page)
        self._session.send("WebAuthn.enable")
        options = {
            "protocol": "ctap2",
            "transport": "internal",
            "hasResidentKey": True,
            "hasUserVerification": True,
            "isUserVerified": True,
        }
        self._id = self._session.send("WebAuthn.addVirtualAuthenticator", {"options": options})

    def lose_passkeys(self) -> None:
        self._session.send("WebAuthn.clearCredentials", self._id)


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory, demo_data: Path) -> Iterator[Server]:
    """A demo at `localhost`, because Chromium refuses passkeys at an IP address."""
    port, folder = ports.find_free(), tmp_path_factory.mktemp("factors")
    variables = FAST_SIGNUP_ENV | {"SITE_URL": f"http://localhost:{port}"}
    with start("serve", folder, port=port, copy_of=demo_data, **variables) as server:
        yield server


@pytest.fixture
def open_phone(server: Server, open_browser: OpenBrowser) -> OpenBrowser:
    url = server.address.replace("127.0.0.1", "localhost")
    return partial(open_browser, base_url=url, viewport=PHONE)


@pytest.fixture
def look(shots: Path, pytestconfig: pytest.Config) -> Look:
    """Checks a page's accessibility. With --full, it does so in both themes, with screenshots."""

    def look(visitor: Visitor, name: str) -> None:
        page, errors = visitor.page, list(visitor.problems)
        page.wait_for_load_state()
        if pytestconfig.getoption("--full"):
            examine(visitor, shots / f"factor-{name}")
            page.set_viewport_size(PHONE)
            return
        assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]
        assert violations(page, RULES["light"]) == []
        visitor.problems[:] = errors  # the examination adds styles, which the page forbids

    return look


def add_passkey(page: Page) -> None:
    page.goto(f"{OVERVIEW}/passkeys")
    page.get_by_label("Name").fill("My phone")
    page.keyboard.press("Enter")
    expect(page.get_by_text("Your passkey is added.")).to_be_visible()


def log_out(page: Page) -> None:
    page.goto("about:blank")  # an open page would log errors for its refused requests
    page.context.clear_cookies()


def begin_login(visitor: Visitor, url: str = "/login") -> None:
    page = visitor.page
    log_out(page)
    page.goto(url)
    page.get_by_label("E-mail").fill(visitor.username)
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Log in")
    page.wait_for_url(re.compile("/login/code"))


def send_code(page: Page, code: str) -> bool:
    """Returns whether the second step has accepted the code."""
    page.get_by_label("Code").fill(code)
    with page.expect_response("/login/code") as sent:
        press(page, "Log in")
    if sent.value.status == 422:
        expect(page.get_by_label("Code")).to_be_empty()
    return sent.value.status != 422


def test_a_member_loses_both_factors_and_returns_by_a_recovery_code(
    open_phone: OpenBrowser, look: Look
) -> None:
    member = open_phone().register()
    page, device = member.page, Authenticator(member.page)
    page.add_init_script(WITHOUT_AUTOFILL)
    key = add_app(page)
    recovery_codes = page.locator("#codes").inner_text().split()
    add_passkey(page)
    look(member, "overview")

    begin_login(member)
    assert not send_code(page, code_of(key, steps_ahead=10))
    wait_until(lambda: send_code(page, next_code_of(key)), 30)  # refused for a second
    page.wait_for_url("/home")
    begin_login(member)
    press(page, "Use a passkey")
    page.wait_for_url("/home")

    device.lose_passkeys()
    begin_login(member)
    press(page, "Use a passkey")
    expect(page.get_by_role("alert")).to_contain_text("passkey")
    look(member, "second-step")
    assert send_code(page, recovery_codes[0])
    expect(page.get_by_text("You have 9 unused codes.")).to_be_visible()
    press(page, "Remove My phone", "link")
    look(member, "remove")
    press(page, "Remove")
    press(page, "Remove the app", "link")
    look(member, "turn-off")
    press(page, "Remove and turn off")
    expect(page.get_by_text("Two-step log-in is off.")).to_be_visible()
    ignore_status(member, 422)


def test_recovery_codes_stay_open_after_the_old_session_ends(
    open_phone: OpenBrowser, look: Look
) -> None:
    member = open_phone().register()
    page = member.page
    page.goto(f"{OVERVIEW}/app")
    key = page.locator("#key").inner_text()
    page.get_by_label("Code").fill(code_of(key, steps_ahead=10))
    press(page, "Add the app")
    expect(page.get_by_role("alert")).to_be_visible()
    expect(page.get_by_alt_text("QR code")).to_have_css("border-radius", "0px")
    look(member, "app")
    ignore_status(member, 422)

    page.get_by_label("Code").fill(code_of(key))
    # A ticket within the page would belong to the old session.
    with page.expect_websocket() as opened, page.expect_response("/ticket"):
        press(page, "Add the app")
    opened.value.wait_for_event("framereceived")
    look(member, "codes")
    with page.expect_download() as download:
        press(page, "Download", "link")

    codes = page.locator("#codes").inner_text().split()
    assert download.value.path().read_text().split()[-10:] == codes
    assert not opened.value.is_closed()
    press(page, "I have saved them", "link")
    press(page, "Get new codes", "link")
    look(member, "new-codes")
    press(page, "Replace my codes")
    expect(page.locator("#codes")).not_to_contain_text(codes[0])
    page.wait_for_load_state()
    page.reload()  # must not replace the codes again
    expect(page.get_by_text("You have 10 unused codes.")).to_be_visible()


def test_a_passkey_alone_logs_in_confirms_and_allows_a_reset(
    open_phone: OpenBrowser, server: Server, look: Look
) -> None:
    member = open_phone().become("carol")  # a reset needs a confirmed e-mail address
    page = member.page
    page.add_init_script("delete HTMLFormElement.prototype.requestSubmit")  # as on iOS 15
    Authenticator(page)
    add_passkey(page)

    log_out(page)
    page.goto("/login?next=/bookmarks", wait_until="commit")
    page.wait_for_url("/bookmarks")  # by autofill

    page.add_init_script(WITHOUT_AUTOFILL)
    log_out(page)
    page.goto("/login")
    look(member, "login")
    press(page, "Log in with a passkey")
    page.wait_for_url("/home")

    page.goto(f"/login/confirm?next={OVERVIEW}/passkeys")
    look(member, "confirm")
    press(page, "Use a passkey")
    page.wait_for_url(f"{OVERVIEW}/passkeys")
    press(page, "Add the passkey")
    expect(page.get_by_role("alert")).to_contain_text("already has a passkey")
    look(member, "passkey")

    log_out(page)
    post_form(page, "/forgot", form={"email": f"{member.username}@example.com"})
    page.goto(server.process.wait_until(lambda: server.process.find_in_log(RESET_LINK)))
    page.get_by_label("New password").fill("another password")
    page.get_by_label("Recovery code").fill("a wrong code")
    press(page, "Save and log in")
    expect(page.get_by_role("alert")).to_be_visible()
    ignore_status(member, 422)
    look(member, "reset")
    press(page, "Save with a passkey")
    page.wait_for_url("/home")


def test_codes_work_without_scripts(open_phone: OpenBrowser) -> None:
    member = open_phone(java_script_enabled=False).register()
    page = member.page
    key = add_app(page)
    recovery_codes = page.locator("#codes").inner_text().split()

    begin_login(member)
    assert send_code(page, next_code_of(key))
    page.wait_for_url("/home")
    begin_login(member)
    assert send_code(page, recovery_codes[0])

    press(page, "Add a passkey", "link")
    expect(page.get_by_text("This browser cannot add a passkey")).to_be_visible()
    expect(page.get_by_role("button", name="Add the passkey")).to_be_hidden()


@pytest.mark.long
def test_toot_enters_through_the_second_step_and_the_consent_page(
    open_phone: OpenBrowser, tmp_path: Path
) -> None:
    toot, member = Toot(tmp_path), open_phone().register()
    page, key = member.page, add_app(member.page)

    with toot.logging_in(page, page.evaluate("location.origin")) as url:
        begin_login(member, url)
        assert send_code(page, next_code_of(key))

    assert f"@{member.username}" in toot.run("whoami")


def test_the_page_of_an_ended_session_gets_no_more_updates(
    open_phone: OpenBrowser, look: Look
) -> None:
    member, author = open_phone().register(), open_phone().register()
    other = open_phone().log_in(member.username, PASSWORD).page
    author.post(f"Good morning, @{member.username}")
    expect(other.locator("#unread")).to_contain_text("1")
    member.page.goto("/settings/sessions")
    look(member, "sessions")

    with other.expect_response("/ticket") as reconnection:
        press(member.page, "Log out")
    assert reconnection.value.status == 401
    author.post(f"Good night, @{member.username}")

    expect(member.page.locator("#unread")).to_contain_text("2")
    expect(other.locator("#unread")).to_contain_text("1")
    other.reload()
    expect(other).to_have_url(re.compile("/login"))
    press(member.page, "Log out all devices")
    expect(member.page.get_by_role("heading", name="Log in")).to_be_visible()
    ignore_status(member, 401)


def test_staff_continue_into_the_admin(open_phone: OpenBrowser, server: Server, look: Look) -> None:
    bob, alice = open_phone().become("bob"), open_phone().become("alice")
    add_app(bob.page)
    log_out(bob.page)
    page = alice.page
    environment = EMBEDDED_BACKENDS_ENV | {"DATA_DIR": str(server.data)}
    result = commands.run("manage.py", "enrol_staff", "alice", environment=environment)
    [key] = re.findall(r"key: +(\w+)", result.stdout)

    page.goto("/admin/accounts/user/?q=bob")
    look(alice, "admin-login")
    press(page, "Continue as @alice")
    page.wait_for_url(re.compile("/login/confirm"))  # her session has passed no factor yet
    page.get_by_label("Password").fill(demo_password.PASSWORD)
    page.get_by_label("Code").fill(code_of(key))
    press(page, "Confirm")
    press(page, "Continue as @alice")
    expect(page).to_have_url("/admin/accounts/user/?q=bob")

    # After a link from another site, the browser withholds the admin's cookie.
    url = page.url
    page.goto(f"data:text/html,<a href='{url}'>A link in a mail</a>")
    page.get_by_role("link").click()
    press(page, "Continue as @alice")
    expect(page).to_have_url(url)

    page.locator("#result_list th a").click()
    press(page, "Remove the second factors", "link")
    page.get_by_label("Reason").fill("He asked me in person.")
    look(alice, "admin-reset")
    press(page, "Remove the second factors")
    expect(page.get_by_text("@bob now has no second factor")).to_be_visible()

    page.goto(OVERVIEW)
    press(page, "Use it for every log-in", "link")
    look(alice, "turn-on")
    press(page, "Turn on")
    expect(page.locator("#codes")).to_be_visible()
