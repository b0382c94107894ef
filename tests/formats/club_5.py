"""Writes and reads the *club* of format 5: a members-only site, with its look and its log-ins.

A members-only site cannot federate, so the club is a second site with archives of its own.
"""

from collections.abc import Iterator

import httpx

from deploy.local.pages import FromPage
from tests.formats.credentials import Credentials
from tests.formats.people import MODERATOR, Site, email_of, password_of
from tests.formats.reading import Read, read
from tests.formats.variables import CLUB_VARIABLES
from tests.formats.writing_4 import in_days
from tests.support.features.factors import PasskeyDevice, code_of
from tests.support.samples import media
from tests.support.servers.small_provider import SmallProvider

SITE_URL = CLUB_VARIABLES["SITE_URL"]
PROMOTING = f"""
from accounts.models import User

User.objects.filter(username={MODERATOR!r}).update(is_staff=True, is_superuser=True)
"""

NAME, ACCENT = "Chess & <b> Club", "#ffcc00"
PAGES = {
    "front": "# Welcome\n\nWe play on **Tuesdays**.",
    "about": "Founded in *1921*.",
    "rules": "## Rules\n\n1. Touch, move.\n2. No [engines](https://engines.example).",
}
READ_ANNOUNCEMENT, UNREAD_ANNOUNCEMENT = "The hall is **closed**", "A tournament until next week"
TWEET = "For members only"
# Alice has a password, and bob also has second factors. Carol has linked her account to the
# provider, and dora has joined through it as a moderator.
CLAIMS = {"carol": {"sub": "carol-1"}, "dora": {"sub": "dora-1", "groups": ["staff"]}}


def open_browser(site: Site) -> httpx.Client:
    """The pages offer passkeys only at the host of `SITE_URL`."""
    return httpx.Client(
        base_url=site.address, headers={"Host": "localhost"}, timeout=60, auth=FromPage()
    )


def register(site: Site) -> None:
    """Registers the people who begin with a password. Run `PROMOTING` next."""
    for name in (MODERATOR, "alice", "bob", "carol"):
        site.register(name)
    site.post("alice", TWEET)


def write(site: Site, provider: SmallProvider, credentials: Credentials) -> None:
    for name in (MODERATOR, "alice", "bob"):
        site.log_in(name)
    _design(site)
    _announce(site)
    _add_factors(site, credentials)
    _link_identities(site, provider)


def _design(site: Site) -> None:
    logo = {"logo": ("logo.jpg", media.photo((64, 64)))}
    fields = {"name": NAME, "accent": ACCENT, "headline": "Check!", "description": "Köln's oldest"}
    assert site.send_form("/admin/accounts/siteprofile/", logo, **fields).status_code == 302
    for name, text in PAGES.items():
        site.submit("/admin/accounts/sitepage/add/", name=name, text=text)


def _announce(site: Site) -> None:
    path, start = "/admin/accounts/announcement/add/", in_days(-1)[:16]
    site.submit(path, text=READ_ANNOUNCEMENT, starts_at=start)
    [announcement] = site.do("alice", "GET", "/users/me/announcements")["announcements"]
    site.do("alice", "POST", f"/users/me/announcements/{announcement['id']}/read")
    site.submit(path, text=UNREAD_ANNOUNCEMENT, starts_at=start, ends_at=in_days(7)[:16])


def _add_factors(site: Site, credentials: Credentials) -> None:
    """Gives bob an app and a passkey. His browser spends the first recovery code."""
    key = site.do("bob", "POST", "/users/me/factors/authenticator/key")["key"]
    result = site.do("bob", "POST", "/users/me/factors/authenticator", code=code_of(key))
    device = PasskeyDevice(SITE_URL)
    with open_browser(site) as browser:
        browser.post("/login", data={"email": "bob", "password": password_of("bob")})
        browser.post("/login/code", data={"code": result["recovery_codes"][0]})
        assert device.add_in(browser, name="Bob's phone").status_code == 302
    credentials.authenticator_key, credentials.recovery_codes = key, result["recovery_codes"]
    credentials.passkey = {"id": device.id.hex(), "key": device.key.private_bytes_raw().hex()}


def _link_identities(site: Site, provider: SmallProvider) -> None:
    forms = {
        "carol": {"account": "carol", "password": password_of("carol")},
        "dora": {"username": "dora", "email": email_of("dora")},
    }
    for name, form in forms.items():
        with open_browser(site) as browser:
            provider.visit(browser, **CLAIMS[name])
            browser.post("/login/sso/account", data=form)
            assert email_of(name) in browser.get("/settings/email").text


def read_all(site: Site) -> Iterator[Read]:
    site.log_in("alice")
    yield (profile := read(site, "", "/site"))
    for url in profile.body["images"].values():
        yield read(site, "", url.removeprefix(SITE_URL))
    yield read(site, "", "/api/v1/instance/rules")
    for path in ("/public", "/users/alice/tweets", "/users/bob", "/users/carol", "/users/dora"):
        for name in ("alice", ""):
            yield read(site, name, path)
    yield read(site, "alice", "/users/me/announcements")
