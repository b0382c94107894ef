"""Runs the current code on the club of a format, and checks that its data is intact and usable."""

from base64 import b32decode
from pathlib import Path

import httpx
import jwt
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from django_otp.oath import TOTP

from deploy.local import ports
from deploy.local.conditions import wait_until
from tests.formats import club_5, club_6, club_7
from tests.formats.club_5 import open_browser
from tests.formats.credentials import Credentials
from tests.formats.loopback import run_servers
from tests.formats.people import Site, email_of, password_of
from tests.formats.remote_sites import StoredProvider
from tests.formats.responses import find_losses
from tests.formats.starting import serve, start
from tests.formats.stored import Vendor, find_time, read_credentials, read_responses
from tests.formats.variables import CLUB_VARIABLES
from tests.support.features.factors import PasskeyDevice
from tests.support.servers.small_provider import SmallProvider

# The code with which bob added his app is spent, so the clock starts in a later step of the app.
# A waiting mail is due after half an hour at most.
_MIN_SECONDS_LATER = 1800


def assert_club_opens_intact(
    folder: Path, format: int, vendor: Vendor, *, url: str = "", later: float = 0
) -> None:
    """Asserts that the club looks as before, stays closed, and logs its members in.

    The arguments are those of `opening.assert_opens_intact`.
    """
    before = read_responses(format, vendor, club=True)
    credentials = read_credentials(format, vendor, club=True)
    at = find_time(format, vendor, club=True) + max(later, _MIN_SECONDS_LATER)

    with StoredProvider() as provider, run_servers(folder) as servers:
        environment = {"DATABASE_URL": url, **CLUB_VARIABLES, **provider.variables}
        if format >= 6:
            environment["EMAIL_URL"] = servers.environment["EMAIL_URL"]
        with serve(folder, "--migrate", at=at, **environment) as site:
            assert find_losses(site, before, format=format) == []
            _assert_pages_show_the_club(site)
            use_factors(site, credentials)
            use_identities(site, provider)
            if format >= 6:
                club_6.use_broadcasts(site, servers)
            if format >= 7:
                club_7.use(site, servers, credentials)

    # The stored mark keeps a start without the variable from publishing the tweets.
    opened = start(folder, "serve", "--port", str(ports.find_free()), at=at, DATABASE_URL=url)
    try:
        wait_until(lambda: not opened.is_running, 180)
    finally:
        opened.kill()
    assert opened.find_in_log("(open_site)"), opened.describe_exit()


def _assert_pages_show_the_club(site: Site) -> None:
    with open_browser(site) as browser:
        assert "<strong>Tuesdays</strong>" in browser.get("/").text
        assert "Chess &amp; &lt;b&gt; Club" in browser.get("/login").text
        browser.post("/login", data={"email": "alice", "password": password_of("alice")})
        home = browser.get("/home").text
    assert club_5.UNREAD_ANNOUNCEMENT in home
    assert "The hall is" not in home


def use_factors(site: Site, credentials: Credentials) -> None:
    def try_log_in(code: str) -> int:
        login = {"email": "bob", "password": password_of("bob"), "code": code}
        return site.ask("", "POST", "/users/login", **login).status_code

    app = TOTP(b32decode(credentials.authenticator_key.replace(" ", "")))
    app.time = _read_clock(site)
    assert try_log_in(f"{app.token():06}") == 200

    spent_code, unused_code, *_ = credentials.recovery_codes
    assert [try_log_in(code) for code in (unused_code, "", spent_code)] == [200, 401, 401]

    device = PasskeyDevice(club_5.SITE_URL)
    device.id = bytes.fromhex(credentials.passkey["id"])
    device.key = Ed25519PrivateKey.from_private_bytes(bytes.fromhex(credentials.passkey["key"]))
    with open_browser(site) as browser:
        device.use_in(browser)
        _assert_logged_in(browser, "bob")


def use_identities(site: Site, provider: SmallProvider) -> None:
    for name, claims in club_5.CLAIMS.items():
        now = _read_clock(site)
        with open_browser(site) as browser:
            provider.visit(browser, iat=now, exp=now + 300, **claims)
            _assert_logged_in(browser, name)

    login = {"email": "carol", "password": password_of("carol")}
    assert site.ask("", "POST", "/users/login", **login).status_code == 401


def _assert_logged_in(browser: httpx.Client, name: str) -> None:
    assert email_of(name) in browser.get("/settings/email").text


def _read_clock(site: Site) -> int:
    """Returns the site's time, which a new token states."""
    login = {"email": "alice", "password": password_of("alice")}
    token = site.do("", "POST", "/users/login", **login)["token"]
    return int(jwt.decode(token, options={"verify_signature": False})["iat"])
