"""Writes, reads and uses the broadcasts that format 6 added to the club."""

import re
from collections.abc import Iterator

from deploy.local.conditions import wait_until
from tests.formats.club_5 import open_browser
from tests.formats.loopback import Servers
from tests.formats.people import MODERATOR, Site, password_of
from tests.formats.reading import Read, read
from tests.formats.writing_5 import find_tweet

# Both have confirmed addresses. Edith joins first, so a mail to her would go out first.
UNSUBSCRIBED, MAILED = "edith", "fiona"
BROADCAST = "The tournament begins at ten"


def write(site: Site, servers: Servers) -> None:
    """Notifies everybody, and leaves the mail to fiona waiting. Registration must be open."""
    for name in (UNSUBSCRIBED, MAILED):
        site.register(name)
        wait_until(lambda name=name: servers.read_mails(name), 60)
        [link, *_] = re.findall(r"link=(\S+)", servers.read_mails(name)[0])
        site.do(name, "POST", "/users/me/email/confirm", link=link)
    with open_browser(site) as browser:
        browser.post("/login", data={"email": UNSUBSCRIBED, "password": password_of(UNSUBSCRIBED)})
        response = browser.post("/settings/notifications/broadcasts")
        assert response.headers["Location"] == "/settings/notifications"

    servers.mail.responses["RCPT"] = "451 try again later"
    site.log_in(MODERATOR)
    site.submit(f"/admin/notify/{site.post(MODERATOR, BROADCAST)}/")
    wait_until(lambda: site.do(MAILED, "GET", "/users/me/notifications")["notifications"], 60)


def read_all(site: Site) -> Iterator[Read]:
    for name in (UNSUBSCRIBED, MAILED):
        site.log_in(name)
        yield read(site, name, "/users/me/notifications")
    yield read(site, MAILED, "/directory")


def use_broadcasts(site: Site, servers: Servers) -> None:
    """Checks that the waiting mail goes out, that it cannot be repeated, and that edith gets none.

    The waiting mail must be due.
    """

    def wait_for_mail(text: str) -> None:
        wait_until(lambda: any(text in mail for mail in servers.read_mails(MAILED)), 60)

    wait_for_mail(BROADCAST)
    site.log_in(MODERATOR)
    again = site.send_form(f"/admin/notify/{find_tweet(site, MODERATOR, BROADCAST)['id']}/", {})
    assert again.status_code == 200  # a new broadcast would redirect

    site.submit(f"/admin/notify/{site.post(MODERATOR, 'After the upgrade')}/")
    wait_for_mail("After the upgrade")
    assert servers.read_mails(UNSUBSCRIBED) == []
