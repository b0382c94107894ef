"""A backup restores the second factors."""

from pathlib import Path

import httpx
import pytest

from deploy.local.pages import FromPage
from tests.backups.installations import Installation
from tests.formats.people import Site, password_of
from tests.support.features.factors import PasskeyDevice, code_of, next_code_of

pytestmark = [pytest.mark.slow, pytest.mark.demo, pytest.mark.long]

SITE_URL = "http://localhost"  # passkeys sign it, and nothing requests it
CREDENTIALS = {"email": "dora", "password": password_of("dora")}


def open_browser(site: Site) -> httpx.Client:
    """The pages offer passkeys only at the host of `SITE_URL`."""
    return httpx.Client(
        base_url=site.address, headers={"Host": "localhost"}, timeout=60, auth=FromPage()
    )


def add_factors(site: Site, device: PasskeyDevice) -> tuple[str, list[str]]:
    """Gives dora an app and a passkey. Returns the app's key and her ten recovery codes.

    Her browser spends the first recovery code.
    """
    site.register("dora")
    key = site.do("dora", "POST", "/users/me/factors/authenticator/key")["key"]
    result = site.do("dora", "POST", "/users/me/factors/authenticator", code=code_of(key))
    with open_browser(site) as browser:
        browser.post("/login", data=CREDENTIALS)
        browser.post("/login/code", data={"code": result["recovery_codes"][0]})
        device.add_in(browser)
    return key, result["recovery_codes"]


def try_log_in(site: Site, code: str) -> int:
    return site.ask("", "POST", "/users/login", **CREDENTIALS, code=code).status_code


def test_the_app_the_passkey_and_unused_codes_log_in_after_a_restore(tmp_path: Path) -> None:
    old = Installation(tmp_path / "old", SITE_URL=SITE_URL)
    new = Installation(tmp_path / "new", SITE_URL=SITE_URL)
    device = PasskeyDevice(SITE_URL)
    with old.serve() as site:
        key, [spent_code, unused_code, *_] = add_factors(site, device)

    old.succeed("backup", tmp_path / "backups")
    new.succeed("restore", tmp_path / "backups")

    with new.serve() as site, open_browser(site) as browser:
        assert try_log_in(site, code="") == 401
        assert try_log_in(site, spent_code) == 401
        assert try_log_in(site, unused_code) == 200
        assert try_log_in(site, next_code_of(key)) == 200
        device.use_in(browser)
        assert browser.get("/settings/security").status_code == 200
