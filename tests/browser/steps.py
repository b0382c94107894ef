"""The steps that the tests of logging in share."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from subprocess import PIPE, Popen

from playwright.sync_api import Page, expect

from tests.clients.running import ONLY_LOOPBACK, run
from tests.support.features.factors import code_of
from tests.support.plugins.programs import require_program
from tests.support.visitors.browsing import Visitor


def press(page: Page, name: str, role: str = "button") -> None:
    page.get_by_role("main").get_by_role(role, name=name, exact=True).click()


def ignore_status(visitor: Visitor, status: int) -> None:
    """Forgets the console errors that Chromium logs for responses with this status."""
    visitor.problems[:] = [text for text in visitor.problems if f"status of {status}" not in text]


def add_app(page: Page) -> str:
    """Returns the app's key. Its current code is used up."""
    page.goto("/settings/security/app")
    key = page.locator("#key").inner_text()
    page.get_by_label("Code").fill(code_of(key))
    press(page, "Add the app")
    expect(page.get_by_text("Your authenticator app is set up.")).to_be_visible()
    return key


class Toot:
    """The command-line client toot, with its own home folder."""

    _COMMAND = (sys.executable, "-m", "toot")

    def __init__(self, home: Path) -> None:
        folder = require_program("toot")
        self._home = home
        self._variables = {
            "HOME": str(home),
            "PYTHONPATH": f"{ONLY_LOOPBACK}:{folder / 'lib'}:{folder / 'source'}",
        }

    @contextmanager
    def logging_in(self, page: Page, site: str) -> Iterator[str]:
        """Yields the URL that toot prints. The block must lead the page to the consent form."""
        login = [*self._COMMAND, "login", "--instance", site]
        with Popen(
            login, cwd=self._home, env=self._variables, stdin=PIPE, stdout=PIPE, text=True
        ) as process:
            yield next(line for line in process.stdout if "/oauth/authorize" in line).strip()
            press(page, "Allow")
            code = page.locator("code").inner_text()
            process.communicate(f"n\n{code}\n", timeout=30)  # "n" declines to open a browser

    def run(self, *arguments: str) -> str:
        status, output = run([*self._COMMAND, *arguments], self._home, **self._variables)
        assert status == 0, output
        return output
