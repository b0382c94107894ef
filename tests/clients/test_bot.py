"""The bot of the manual runs as it is printed."""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx
import pytest
from django.conf import settings

from deploy.local import ports
from deploy.local.conditions import wait_until
from deploy.local.pages import FromPage
from tests.clients.running import ONLY_LOOPBACK, serving
from tests.support.factories import RegistrationFactory
from tests.support.features.people import expect
from tests.support.plugins.programs import require_program

pytestmark = [pytest.mark.long, pytest.mark.demo]


@contextmanager
def running_bot(url: str, folder: Path) -> Iterator[tuple[subprocess.Popen[str], str]]:
    """Allows the bot as its owner would. Gives its process and the id of its account."""
    manual = (settings.BASE_DIR / "docs/apps.md").read_text()
    [code] = re.findall(r"(?s)```python\n(.*?)```", manual)
    package = require_program("mastodon_py")
    paths = os.pathsep.join(map(str, (ONLY_LOOPBACK, package / "source", package / "lib")))
    identity = RegistrationFactory()
    with (
        httpx.Client(base_url=url, auth=FromPage()) as browser,
        subprocess.Popen(
            [sys.executable, "-uc", code.replace("http://127.0.0.1:8000", url)],
            cwd=folder,
            env={"PYTHONPATH": paths},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        ) as bot,
    ):
        try:
            id = expect(200, browser.post("/users/register", json=identity))["user"]["id"]
            browser.post("/login", data={name: identity[name] for name in ("email", "password")})
            page = browser.post(bot.stdout.readline().strip(), data={"allow": ""}).text
            print(re.findall(r'class="code">([^<]+)', page)[0], file=bot.stdin, flush=True)
            yield bot, id
        finally:
            bot.kill()


class Follower:
    """A new user who follows the bot."""

    def __init__(self, url: str, bot_id: str) -> None:
        self.url = url
        session = expect(200, httpx.post(f"{url}/users/register", json=RegistrationFactory()))
        self.headers = {"Authorization": f"Bearer {session['token']}"}
        self.ask("POST", "/follow", following_id=bot_id)

    def ask(self, method: str, path: str, **body: str) -> httpx.Response:
        response = httpx.request(method, self.url + path, json=body or None, headers=self.headers)
        return response.raise_for_status()

    def is_followed_back(self) -> bool:
        return self.ask("GET", "/users/me").json()["user"]["num_followers"] == 1

    def post_and_delete(self) -> None:
        id = self.ask("POST", "/tweet", content="Oops").json()["tweet"]["id"]
        self.ask("DELETE", f"/tweet/{id}")


def test_the_bot_follows_everybody_back_through_follows_and_deletions(tmp_path: Path) -> None:
    with serving(tmp_path, ports.find_free()) as url, running_bot(url, tmp_path) as (bot, id):
        early: list[Follower] = []  # nothing tells when the bot has opened its stream

        def is_listening() -> bool:
            early.append(Follower(url, id))
            return any(follower.is_followed_back() for follower in early)

        wait_until(is_listening, 60, poll_seconds=0.5)
        for _ in range(5):
            follower = Follower(url, id)
            wait_until(follower.is_followed_back)
            follower.post_and_delete()

        assert bot.poll() is None
