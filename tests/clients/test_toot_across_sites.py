"""Members of two real sites talk with toot.

toot cannot sign up, stream, subscribe to pushes or report, so those steps call the API directly.
The moderators use the admin's forms.
"""

import json
import re
import ssl
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import httpx
import pytest

from deploy.local.conditions import wait_until
from tests.clients.running import ONLY_LOOPBACK, run
from tests.support.factories import PASSWORD
from tests.support.features.push import Device
from tests.support.plugins.programs import require_program
from tests.support.samples.media import photo
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import Site
from tests.support.servers.two_sites import MODERATOR, OurSite, two_sites
from tests.support.visitors.admin_session import case_path
from tests.support.visitors.third_party import EVERYTHING, REDIRECT_URI

pytestmark = [pytest.mark.long, pytest.mark.demo]

WAIT_SECONDS = 60
RULES = "/admin/federation/domainrule/"


class Member:
    def __init__(self, name: str, site: OurSite, api: httpx.Client, folder: Path) -> None:
        self.site, self.api, self.folder = site, api, folder
        self.handle, email = f"{name}@{site.host}", f"{name}@example.com"
        identity = {"username": name, "email": email, "password": PASSWORD}
        api.post("/users/register", json=identity).raise_for_status()
        self.toot("login_cli", "--instance", site.url, "--email", email, "--password", PASSWORD)
        api.headers["Authorization"] = f"Bearer {self._authorize(email)}"

    def _authorize(self, email: str) -> str:
        """Returns a token of another app, because toot's lacks the scope `push`."""
        form = {"client_name": "Chirper", "redirect_uris": REDIRECT_URI, "scopes": EVERYTHING}
        app = self.api.post("/api/v1/apps", data=form).json()
        form = {name: app[name] for name in ("client_id", "client_secret")}
        form |= {"grant_type": "password", "username": email, "password": PASSWORD}
        return self.api.post("/oauth/token", data=form | {"scope": EVERYTHING}).json()[
            "access_token"
        ]

    def toot(self, *words: str) -> Any:
        toot = require_program("toot")
        status, output = run(
            [sys.executable, "-m", "toot", *words],
            self.folder,
            PYTHONPATH=f"{ONLY_LOOPBACK}:{toot / 'lib'}:{toot / 'source'}",
            REQUESTS_CA_BUNDLE=self.site.variables["SSL_CERT_FILE"],
        )
        assert status == 0, output
        return json.loads(output.splitlines()[-1]) if "--json" in words else output

    def wait_for(self, path: str, text: str) -> None:
        """Polls the API, because each start of toot takes a second."""
        wait_until(lambda: text in self.api.get(f"/api/v1/{path}").text, WAIT_SECONDS)

    def read_notified(self, text: str) -> dict[str, Any]:
        self.wait_for("notifications", text)
        return self.toot("notifications", "--json")[0]["status"]

    def read_home(self) -> str:
        return self.toot("timelines", "home", "--no-pager")


def connect(site: OurSite) -> httpx.Client:
    trust = ssl.create_default_context(cafile=site.variables["SSL_CERT_FILE"])
    return httpx.Client(base_url=site.url, verify=trust, trust_env=False, timeout=WAIT_SECONDS)


def submit(admin: httpx.Client, path: str, **form: str) -> None:
    admin.get(path)
    response = admin.post(path, data=form, headers={"X-CSRFToken": admin.cookies["csrftoken"]})
    assert response.status_code == 302, response.text


@contextmanager
def moderating(site: OurSite) -> Iterator[httpx.Client]:
    site.add_moderator()
    with connect(site) as admin:
        submit(admin, "/admin/login/", username=MODERATOR, password=PASSWORD)
        yield admin


@pytest.fixture
def members(tmp_path: Path, empty_data: Path, peer_authority: Authority) -> Iterator[list[Member]]:
    require_program("toot")
    with two_sites(tmp_path, empty_data, peer_authority) as sites, ExitStack() as stack:
        yield [
            Member(name, site, stack.enter_context(connect(site)), tmp_path / site.ip)
            for name, site in zip(("alice", "dora"), sites, strict=True)
        ]


def test_members_of_two_sites_talk(members: list[Member], peer_authority: Authority) -> None:
    alice, dora = members
    url = dora.toot("post", "Who rows?", "--json")["url"]

    [account] = alice.toot("search", dora.handle, "--resolve", "--json")["accounts"]
    alice.toot("follow", account["acct"])
    alice.wait_for(f"accounts/relationships?id[]={account['id']}", '"following":true')
    see_a_picture_arrive(alice, dora)
    with Site(peer_authority) as push_service:
        reply_and_get_a_push(alice, dora, url, push_service)
        exchange_messages(alice, dora)
    report(alice, dora, account["id"])
    suspend_and_lift(alice, dora)


def see_a_picture_arrive(alice: Member, dora: Member) -> None:
    (dora.folder / "boat.jpg").write_bytes(photo())
    with alice.api.stream("GET", "/api/v1/streaming/user") as stream:
        dora.toot("post", "My new boat", "--media", "boat.jpg", "--description", "A red hull")
        lines = stream.iter_lines()
        wait_until(lambda: '"description":"A red hull"' in next(lines), WAIT_SECONDS)

    [status] = alice.toot("timelines", "home", "--json", "--limit", "1")
    [image] = status["media_attachments"]
    assert image["url"].startswith(alice.site.url)
    assert alice.api.get(image["url"]).headers["Content-Type"].startswith("image/")


def reply_and_get_a_push(alice: Member, dora: Member, url: str, push_service: Site) -> None:
    device = Device(f"{push_service.url}/alice")
    body = {"subscription": device.subscription, "data": {"alerts": {"mention": True}}}
    alice.api.post("/api/v1/push/subscription", json=body).raise_for_status()

    [status] = alice.toot("search", url, "--resolve", "--json")["statuses"]
    assert status["url"] == url
    alice.toot("post", f"@{dora.handle} On Sundays", "--reply-to", status["id"])
    reply = dora.read_notified("On Sundays")
    dora.toot("post", f"@{alice.handle} Come along", "--reply-to", reply["id"])

    wait_until(lambda: push_service.received, WAIT_SECONDS)
    assert device.decrypt(push_service.received[0])["title"] == f"@{dora.handle} replied to you"
    assert "Come along" in alice.toot("thread", status["id"])


def exchange_messages(alice: Member, dora: Member) -> None:
    alice.toot("post", f"@{dora.handle} At nine?", "--visibility", "direct")
    message = dora.read_notified("At nine?")
    dora.toot("post", f"@{alice.handle} Buy oars", "-v", "direct", "--reply-to", message["id"])

    assert message["visibility"] == alice.read_notified("Buy oars")["visibility"] == "direct"


def report(alice: Member, dora: Member, account_id: str) -> None:
    body = {"account_id": account_id, "comment": "She sells oars", "forward": True}
    assert alice.api.post("/api/v1/reports", json=body).json()["forwarded"]

    path = case_path(dora.toot("whoami", "--json")["id"])
    with moderating(dora.site) as admin:
        wait_until(lambda: "She sells oars" in admin.get(path).text, WAIT_SECONDS)


def suspend_and_lift(alice: Member, dora: Member) -> None:
    domain = dora.site.ip
    with moderating(alice.site) as admin:
        submit(admin, f"{RULES}add/", domain=domain, severity="suspend", confirmed_domain=domain)
        wait_until(lambda: "My new boat" not in alice.read_home(), WAIT_SECONDS)
        rule_path = re.findall(rf"{RULES}\d+/", admin.get(RULES).text)[0]
        submit(admin, f"{rule_path}delete/", post="yes")

    alice.wait_for("timelines/home", "My new boat")
    dora.toot("post", "Back on the water")
    wait_until(lambda: "Back on the water" in alice.read_home(), WAIT_SECONDS)
