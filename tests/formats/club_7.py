"""Writes, reads and uses what format 7 added to the club: former addresses, languages and names."""

import re
from collections.abc import Iterator

from deploy.local.conditions import wait_until
from tests.formats.club_5 import open_browser
from tests.formats.credentials import Credentials
from tests.formats.loopback import Servers
from tests.formats.people import MODERATOR, Site, email_of, password_of
from tests.formats.reading import Read, read
from tests.support.servers.small_provider import SmallProvider

# A thief has changed gwen's address, and has linked her account to the provider.
OWNER, THIEF = "gwen", "thief"
# Zoe reads the pages in French. Her folded name sorts between the names of edith and fiona.
READER, DISPLAY_NAME = "zoe", "Éloïse"
# Hanna has applied in German. Irene has applied in French, and the mail of her refusal waits.
APPLICANT, REFUSED_APPLICANT = "hanna", "irene"

_NUM_DROPPED_MAILS = 5  # the admin does not report fewer
_APPLICATIONS = "/admin/accounts/application/"


def write(site: Site, servers: Servers, provider: SmallProvider, credentials: Credentials) -> None:
    """Registration must be open, and the mail server must accept mails."""
    _steal_account(site, servers, provider, credentials)

    site.register(READER)
    site.do(READER, "PATCH", "/users/me", display_name=DISPLAY_NAME)
    with open_browser(site) as browser:
        browser.post("/login", data={"email": READER, "password": password_of(READER)})
        browser.post("/settings/language", data={"language": "fr"})
    _drop_mails(site, servers)


def apply(site: Site) -> None:
    """Registration must need approval, and the mail server must defer mails."""
    site.log_in(MODERATOR)
    _apply_in(site, REFUSED_APPLICANT, "fr")
    _decide(site, "refuse")
    _apply_in(site, APPLICANT, "de")


def read_all(site: Site) -> Iterator[Read]:
    site.log_in(READER)
    for path in ("/users/me", "/search/users?q=eloise", f"/users/{OWNER}"):
        yield read(site, READER, path)


def use(site: Site, servers: Servers, credentials: Credentials) -> None:
    """The waiting mail must be due, and the moderator must be logged in."""
    wait_until(lambda: "Some e-mails were never sent." in site.ask("", "GET", "/admin/").text, 60)
    _wait_for_mail(servers, REFUSED_APPLICANT, "n’a pas été approuvée")  # noqa: RUF001 French
    _decide(site, "approve")
    _wait_for_mail(servers, APPLICANT, "ist freigeschaltet")

    with open_browser(site) as browser:
        browser.post("/login", data={"email": READER, "password": password_of(READER)})
        members = browser.get("/members")
    assert members.headers["Content-Language"] == "fr"
    listed = members.text.partition("<main")[2]
    assert listed.index("edith") < listed.index(DISPLAY_NAME) < listed.index("fiona")

    # A linked account has no password log-in, so this also shows that the thief's link is gone.
    assert try_reclaim(site, credentials) == 302
    site.do("", "POST", "/users/login", email=email_of(OWNER), password="chosen by its owner")


def try_reclaim(site: Site, credentials: Credentials) -> int:
    form = {"link": credentials.reclaim_link, "new_password": "chosen by its owner"}
    with open_browser(site) as browser:
        return browser.post("/reclaim", data=form).status_code


def _steal_account(
    site: Site, servers: Servers, provider: SmallProvider, credentials: Credentials
) -> None:
    def confirm(mailbox: str) -> None:
        link = _wait_for_link(servers, mailbox, "link=")
        site.do(OWNER, "POST", "/users/me/email/confirm", link=link)

    site.register(OWNER)
    confirm(OWNER)
    site.log_in(OWNER)
    site.do(OWNER, "POST", "/users/me/email", email=email_of(THIEF), password=password_of(OWNER))
    confirm(THIEF)
    credentials.reclaim_link = _wait_for_link(servers, OWNER, "/reclaim?link=")

    with open_browser(site) as browser:
        provider.visit(browser, sub="thief-1", email=email_of(THIEF))
        browser.post("/login/sso/account", data={"account": OWNER, "password": password_of(OWNER)})
        assert email_of(THIEF) in browser.get("/settings/email").text
    _wait_for_mail(servers, THIEF, "was linked")


def _drop_mails(site: Site, servers: Servers) -> None:
    """The mail server takes the text of each mail, and then refuses it for good."""
    _wait_for_mail(servers, READER, "link=")
    servers.mail.responses["."] = "550 no such mailbox"
    for _ in range(_NUM_DROPPED_MAILS):
        site.do(READER, "POST", "/users/me/email/resend")
    site.log_in(MODERATOR)
    wait_until(lambda: "Some e-mails were never sent." in site.ask("", "GET", "/admin/").text, 120)
    del servers.mail.responses["."]


def _apply_in(site: Site, name: str, language: str) -> None:
    form = {"username": name, "email": email_of(name), "password": password_of(name)}
    with open_browser(site) as browser:
        browser.headers["Accept-Language"] = language
        assert browser.post("/signup", data=form | {"reason": "I play chess"}).is_redirect


def _decide(site: Site, action: str) -> None:
    """Decides on the only application."""
    page = site.ask(MODERATOR, "GET", _APPLICATIONS).text
    [id] = re.findall(r'name="_selected_action" value="(\d+)"', page)
    site.submit(_APPLICATIONS, action=action, _selected_action=id)


def _wait_for_mail(servers: Servers, name: str, text: str) -> str:
    def find() -> list[str]:
        return [mail for mail in servers.read_mails(name) if text in mail]

    wait_until(find, 60)
    return find()[0]


def _wait_for_link(servers: Servers, name: str, prefix: str) -> str:
    """Returns the word after the prefix, in the first mail that has it."""
    return _wait_for_mail(servers, name, prefix).partition(prefix)[2].split()[0]
