"""People log in through a real OpenID provider: npm's oidc-provider."""

import re
import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from zipfile import ZipFile

import pytest
from playwright.sync_api import Page, expect

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.processes import Processes
from deploy.local.readiness import grpc_address
from tests.browser.steps import Toot, add_app, ignore_status, press
from tests.clients.oidc_provider import join, make_person, pass_provider, run_provider, run_site
from tests.support.features.factors import next_code_of
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, start
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import PASSWORD, OpenBrowser, Visitor

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.long]

WITHOUT_PASSWORDS = {"PASSWORD_LOGIN": "false"}  # pragma: allowlist secret

Look = Callable[[Visitor, str], None]


@pytest.fixture(scope="module")
def open_site(tmp_path_factory: pytest.TempPathFactory, empty_data: Path) -> Iterator[str]:
    with run_site(tmp_path_factory.mktemp("open"), empty_data) as url:
        yield url


@pytest.fixture(scope="module")
def company(tmp_path_factory: pytest.TempPathFactory, empty_data: Path) -> Iterator[str]:
    with run_site(
        tmp_path_factory.mktemp("company"),
        empty_data,
        MEMBERS_ONLY="true",
        REGISTRATION="closed",
        **WITHOUT_PASSWORDS,
        OIDC_MEMBERS="groups=staff",
    ) as url:
        yield url


@pytest.fixture
def look(shots: Path) -> Look:
    def look(visitor: Visitor, name: str) -> None:
        visitor.page.wait_for_load_state()
        examine(visitor, shots / f"sso-{name}")

    return look


def expect_text(page: Page, text: str) -> None:
    expect(page.get_by_text(text)).to_be_visible()


def expect_user(page: Page, username: str) -> None:
    expect(page.locator("body")).to_have_attribute("data-visitor", username)


def log_out_at_provider(page: Page) -> None:
    with page.context.expect_page() as opened:
        press(page, "Log out of Acme ID", "link")
    press(opened.value, "Sign out")
    expect_text(opened.value, "Signed out")
    opened.value.close()


def test_a_newcomer_joins_an_open_site_and_returns(
    open_browser: OpenBrowser, open_site: str, look: Look
) -> None:
    author = open_browser(base_url=open_site).register().username
    visitor, person = open_browser(base_url=open_site), make_person(only_in="id_token")
    page = visitor.page
    page.goto(f"/signup?follow={author}&next=/@{author}")
    look(visitor, "signup")

    pass_provider(page, person, "Continue with Acme ID")
    look(visitor, "account")
    press(page, "Create account")

    page.wait_for_url(f"/@{author}")
    page.goto(f"/@{author}/followers")
    expect(page.get_by_role("main")).to_contain_text(person["preferred_username"])
    page.goto("/settings/email")
    expect_text(page, "It is confirmed.")
    # The service worker must not repeat the callback, whose code works only once.
    page.evaluate("navigator.serviceWorker.register('/sw.js').then(() => {})")
    wait_until(lambda: page.evaluate("!!navigator.serviceWorker.controller"))
    page.get_by_role("button", name="Log out").click()
    page.wait_for_url("/login")
    look(visitor, "login")
    pass_provider(page, person)  # the provider remembers the person, but asks after a log-out
    expect_user(page, person["preferred_username"])


def test_the_page_asks_for_missing_claims(open_browser: OpenBrowser, open_site: str) -> None:
    page = open_browser(base_url=open_site, java_script_enabled=False).page
    page.goto("/login")

    pass_provider(page, {"sub": "nameless"})
    page.get_by_label("Username", exact=True).fill("dora")
    page.get_by_label("E-mail", exact=True).fill("dora@example.com")
    press(page, "Create account")

    expect_user(page, "dora")
    page.goto("/settings/email")
    expect_text(page, "It is not confirmed.")


def test_a_taken_address_leads_to_linking_which_keeps_the_tweets(
    open_browser: OpenBrowser, open_site: str, look: Look
) -> None:
    member, visitor = open_browser(base_url=open_site).register(), open_browser(base_url=open_site)
    member.post("From before single sign-on")
    member.page.close()
    page = visitor.page
    page.goto(f"/login?next=/@{member.username}")
    pass_provider(page, make_person(email=f"{member.username}@example.com"))

    press(page, "Create account")
    press(page, "Link it", "link")
    page.get_by_label("E-mail or username").fill(member.username)
    page.get_by_label("Password").fill("mistyped")
    press(page, "Link my account")
    expect(page.locator("#link").get_by_role("alert")).to_be_visible()
    expect(page.locator("form.form")).to_have_count(2)
    page.get_by_text("I have no password").click()
    look(visitor, "account-errors")
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Link my account")

    expect_user(page, member.username)
    expect(visitor.tweet("From before single sign-on")).to_be_visible()
    ignore_status(visitor, 422)


def link_in_settings(member: Visitor) -> None:
    page = member.page
    expect(page.get_by_role("form", name="New account")).to_have_count(0)
    expect(page.get_by_label("E-mail or username")).to_have_value(member.username)
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Link my account")


def test_a_member_with_a_factor_links_and_changes_their_address(
    open_browser: OpenBrowser, open_site: str, look: Look
) -> None:
    member, person = open_browser(base_url=open_site).register(), make_person()
    page, key = member.page, add_app(member.page)
    page.goto("/settings")

    pass_provider(page, person, "Single sign-on")
    look(member, "link")
    link_in_settings(member)
    page.get_by_label("Code").fill(next_code_of(key))
    press(page, "Log in")
    expect_text(page, "Your account is linked to Acme ID.")
    expect(page.get_by_text("Change your password")).to_have_count(0)

    page.goto("/settings/email")  # the code has just confirmed the session
    page.get_by_label("New address").fill("moved@example.com")
    press(page, "Use this address")
    expect_text(page, "A link is on its way")
    ignore_status(member, 401)  # linking ended the session of the open page


def test_a_member_links_by_a_mailed_link(
    open_browser: OpenBrowser, tmp_path: Path, demo_data: Path, look: Look
) -> None:
    def find_mailed_links() -> list[str]:  # without a mail server, the site prints its mails
        output = "".join(log.read_text() for log in tmp_path.glob("*.log"))
        return re.findall(r"/login/sso/link\?link=\S+", output)

    with run_site(tmp_path, demo_data) as url:
        visitor, other = open_browser(base_url=url), open_browser(base_url=url)
        page = visitor.page
        page.goto("/login?next=/bookmarks")
        pass_provider(page, make_person())
        press(page, "link your account", "link")
        page.get_by_label("E-mail or username").fill("bob")
        page.get_by_label("Password", exact=True).fill("password")
        press(page, "Link my account")
        expect(page.get_by_text("Look in your mailbox")).to_be_in_viewport()
        look(visitor, "mailed")
        wait_until(find_mailed_links)
        link = find_mailed_links()[0]

        other.page.goto(link)
        expect_text(other.page, "only in the browser")
        look(other, "link-elsewhere")
        page.goto(link)
        look(visitor, "mailed-link")
        press(page, "Link my account")

        page.wait_for_url("/bookmarks")
        expect_user(page, "bob")
        page.close()


def test_a_company_refuses_one_group_and_admits_another(
    open_browser: OpenBrowser, company: str, look: Look
) -> None:
    visitor = open_browser(base_url=company)
    page = visitor.page
    page.goto("/bookmarks")
    expect(page.get_by_label("Password")).to_be_hidden()

    pass_provider(page, make_person(groups=["guests"]))
    expect(page.get_by_role("alert")).to_contain_text("not admitted")
    look(visitor, "refused")
    log_out_at_provider(page)
    pass_provider(page, make_person(only_in="userinfo"))
    press(page, "Create account")

    page.wait_for_url("/bookmarks")


def test_the_folded_form_stays_open_after_an_error(
    open_browser: OpenBrowser, company: str, look: Look
) -> None:
    visitor = open_browser(base_url=company)
    page = visitor.page
    page.goto("/login")

    page.get_by_text("Log in as an administrator").click()
    page.get_by_label("E-mail").fill("nobody")
    page.get_by_label("Password").fill(PASSWORD)
    press(page, "Log in")

    expect(page.get_by_role("alert")).to_be_visible()
    expect(page.get_by_label("Password")).to_be_focused()
    look(visitor, "administrator")
    ignore_status(visitor, 422)


def test_a_member_confirms_exports_and_deletes(
    open_browser: OpenBrowser, company: str, look: Look
) -> None:
    member, person = open_browser(base_url=company), make_person()
    page = member.page
    join(page, person)
    page.goto("/settings/data")
    look(member, "data")

    pass_provider(page, person, "Confirm with Acme ID")
    press(page, "Make my archive")
    with page.expect_download() as download:
        page.get_by_role("link", name="Download (").click()
    assert "index.html" in ZipFile(download.value.path()).namelist()

    page.goto("/settings/delete")
    press(page, "Delete my account")
    expect_text(page, "Your account is deleted.")
    ignore_status(member, 401)  # the deletion ended the session of the open page


def test_toot_logs_in_after_a_switch_of_accounts_and_posts(
    open_browser: OpenBrowser, company: str, tmp_path: Path
) -> None:
    toot, visitor, person = Toot(tmp_path), open_browser(base_url=company), make_person()
    page = visitor.page
    join(page, make_person())

    with toot.logging_in(page, company) as url:
        page.goto(url)
        press(page, "Use another account")
        log_out_at_provider(page)
        pass_provider(page, person)
        press(page, "Create account")
    toot.run("post", "Hello from the terminal")

    page.goto(f"/@{person['preferred_username']}")
    expect(visitor.tweet("Hello from the terminal")).to_be_visible()


def open_admin(page: Page, path: str) -> None:
    """Links the demo's bob, whom the provider makes a moderator."""
    page.goto(path)
    pass_provider(page, make_person(groups=["moderators"], email="bob@example.com"))
    page.get_by_label("E-mail or username").fill("bob")
    page.get_by_label("Password").fill("password")
    press(page, "Link my account")
    press(page, "Continue as @bob")
    page.wait_for_url(path)


def test_an_applicant_enters_after_approval(
    open_browser: OpenBrowser, tmp_path: Path, demo_data: Path, look: Look
) -> None:
    with run_site(tmp_path, demo_data, REGISTRATION="approval") as url:
        visitor, person = open_browser(base_url=url), make_person()
        page, admin = visitor.page, open_browser(base_url=url).page
        page.goto("/signup")
        pass_provider(page, person, "Continue with Acme ID")
        page.get_by_label("Why do you want to join?").fill("I bake bread.")
        look(visitor, "application")
        press(page, "Apply for an account")
        expect_text(page, "Your application is in")
        page.goto("/login/sso")
        expect_text(page, "as soon as a moderator approves it")

        open_admin(admin, "/admin/accounts/application/")
        admin.locator(".action-select").check()
        admin.locator("[name=action]").select_option("approve")
        admin.locator("[name=index]").click()
        expect(admin.locator(".messagelist")).to_contain_text("approved")

        page.goto("/login/sso")
        expect_user(page, person["preferred_username"])
        page.close()


def test_a_closed_site_needs_an_invitation(
    open_browser: OpenBrowser, tmp_path: Path, demo_data: Path, look: Look
) -> None:
    with run_site(tmp_path, demo_data, REGISTRATION="closed", **WITHOUT_PASSWORDS) as url:
        visitor, person = open_browser(base_url=url), make_person()
        page, admin = visitor.page, open_browser(base_url=url).page
        page.goto("/login")
        pass_provider(page, person)
        expect_text(page, "takes no new accounts without an invitation")

        open_admin(admin, "/admin/accounts/invitation/add/")
        press(admin, "Save")
        admin.wait_for_url("**/invitation/")
        page.goto(re.findall(r"/signup\?invitation=[\w-]+", admin.content())[0])
        expect(page.get_by_label("Password")).to_have_count(0)
        look(visitor, "invited")
        press(page, "Continue with Acme ID", "link")
        press(page, "Create account")

        expect_user(page, person["preferred_username"])
        page.close()


@pytest.fixture
def gateway(tmp_path: Path, empty_data: Path) -> Iterator[str]:
    """A site that calls accounts by gRPC. Only that server has the right client secret."""
    port, data = ports.find_free(), shutil.copytree(empty_data, tmp_path / "var")
    with run_provider(tmp_path, f"http://localhost:{port}") as variables:
        settings = FAST_SIGNUP_ENV | variables | {"OIDC_MEMBERS": "groups=staff"}
        processes = Processes(tmp_path, DATA_DIR=str(data), **EMBEDDED_BACKENDS_ENV | settings)
        try:
            accounts = processes.start("run_grpc_server", "accounts", "--listen", "127.0.0.1:0")
            settings["USERS_GRPC"] = grpc_address(accounts, "accounts")
            settings["OIDC_CLIENT_SECRET"] = PASSWORD
            with start("serve", tmp_path, "--no-seed", port=port, **settings):
                yield variables["SITE_URL"]
        finally:
            processes.stop_all()


def test_it_works_with_accounts_behind_grpc(gateway: str, open_browser: OpenBrowser) -> None:
    visitor, person = open_browser(base_url=gateway), make_person()
    page = visitor.page
    page.goto("/login")
    pass_provider(page, make_person(groups=["guests"]))
    expect_text(page, "not admitted")
    log_out_at_provider(page)
    join(page, person)

    page.goto("/settings/data")
    pass_provider(page, person, "Confirm with Acme ID")
    press(page, "Make my archive")
    expect(page.get_by_role("link", name="Download (")).to_be_visible()
    page.goto("/settings/delete")
    press(page, "Delete my account")
    expect_text(page, "Your account is deleted.")

    visitor.register()
    page.goto("/settings")
    pass_provider(page, person, "Single sign-on")
    link_in_settings(visitor)
    expect_text(page, "Your account is linked to Acme ID.")
    ignore_status(visitor, 401)  # linking ended the session of the open page
