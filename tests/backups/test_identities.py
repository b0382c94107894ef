"""A backup restores the links to the provider of single sign-on."""

from pathlib import Path

import pytest

from deploy.local.conditions import wait_until
from tests.backups.installations import Installation
from tests.backups.test_factors import SITE_URL, open_browser
from tests.support.servers.small_provider import SmallProvider
from tests.unit.accounts.auth.single_sign_on.steps import ACCOUNT_PAGE, NEW_ACCOUNT

pytestmark = [pytest.mark.slow, pytest.mark.demo, pytest.mark.long]


def test_an_identity_logs_in_and_expires_after_a_restore(tmp_path: Path) -> None:
    with SmallProvider() as provider:
        old = Installation(tmp_path / "old", SITE_URL=SITE_URL, **provider.variables)
        new = Installation(tmp_path / "new", SITE_URL=SITE_URL, **provider.variables)
        with old.serve() as site, open_browser(site) as browser:
            provider.visit(browser)
            browser.post(ACCOUNT_PAGE, data=NEW_ACCOUNT)

        old.succeed("backup", tmp_path / "backups")
        new.succeed("restore", tmp_path / "backups")

        with new.serve() as site, open_browser(site) as browser:
            assert provider.visit(browser).headers["Location"] == "/home"
            assert NEW_ACCOUNT["email"] in browser.get("/settings/email").text

            new.query("UPDATE accounts_identity SET logged_in_at = '2020-01-01 00:00:00'")
            wait_until(lambda: browser.get("/settings/email").is_redirect)
