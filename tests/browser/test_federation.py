"""A member shares with other servers, and a moderator suspends one, on a site in one process."""

import json
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest
from playwright.sync_api import expect

from deploy.local.conditions import wait_until
from tests.support.commands import run
from tests.support.features.federating import HOST, SITE_URL
from tests.support.samples.media import photo
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Peer, Person
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, start
from tests.support.visitors.accessibility import examine
from tests.support.visitors.browsing import PASSWORD, OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.demo, pytest.mark.slow]


@pytest.fixture
def emil(peer_authority: Authority) -> Iterator[Person]:
    with Peer(peer_authority) as peer:
        peer.routes["/emil.jpg"] = respond(200, photo())
        profile = {"name": "Emil", "summary": "<p>Rows boats.</p>", "icon": f"{peer.url}/emil.jpg"}
        yield Person(peer, "emil_whose_name_is_too_long_for_one_line_of_a_phone", **profile)


@pytest.fixture
def address(
    tmp_path: Path, empty_data: Path, peer_authority: Authority, emil: Person
) -> Iterator[str]:
    variables = FAST_SIGNUP_ENV | {
        "FEDERATION": "open",
        "SITE_URL": SITE_URL,
        "OUTGOING_ALLOW": emil.peer.domain,
        "SSL_CERT_FILE": peer_authority.file,
    }
    with start("serve", tmp_path, "--no-seed", copy_of=empty_data, **variables) as server:
        variables |= {"DATA_DIR": str(server.data), "DJANGO_SUPERUSER_PASSWORD": PASSWORD}
        options = ("--noinput", "--username=alice", "--email=alice@example.com")
        result = run(
            "manage.py", "createsuperuser", *options, environment=EMBEDDED_BACKENDS_ENV | variables
        )
        assert result.returncode == 0, result.stderr
        yield server.address


def follow_alice(person: Person, address: str) -> None:
    links = httpx.get(f"{address}/.well-known/webfinger?resource=acct:alice@{HOST}").json()["links"]
    [uri] = [link["href"] for link in links if link["rel"] == "self"]
    body = json.dumps(person.activity("Follow", uri)).encode()
    headers = person.sign(f"{SITE_URL}/ap/inbox", body) | {"host": "localhost"}
    assert httpx.post(f"{address}/ap/inbox", content=body, headers=headers).status_code == 202
    wait_until(lambda: person.peer.activities)


def test_a_member_is_followed_and_a_moderator_suspends_the_domain(
    address: str, emil: Person, open_browser: OpenBrowser, shots: Path
) -> None:
    alice = open_browser(base_url=address).log_in("alice", PASSWORD)
    page = alice.page

    def look(name: str, path: str = "") -> None:
        if path:
            page.goto(path)
        examine(alice, shots / f"federation-{name}")

    def press(name: str) -> None:
        with page.expect_navigation():
            page.get_by_role("button", name=name, exact=True).click()

    press("Dismiss")
    look("question")
    press("Share")
    look("privacy", "/settings/privacy")
    expect(page.get_by_label("Share with other servers")).to_be_checked()
    page.goto(f"/explore?q=@{emil.handle}")
    expect(page.get_by_text("Rows boats.")).to_be_visible()
    follow_alice(emil, address)
    look("followers", "/@alice/followers")
    emil.peer.routes["/inbox"] = respond(422)
    follow_alice(emil, address)  # the host's page will show that it has refused this `Accept`
    look("notifications", "/notifications")
    look("profile", f"/@{emil.handle}")
    look("block", f"/@{emil.handle}/block")

    page.goto("/admin/federation/host/")
    page.get_by_label("Username or e-mail address").fill("alice")
    page.get_by_label("Password").fill(PASSWORD)
    press("Log in")
    look("hosts")
    page.get_by_role("link", name=emil.peer.host).click()
    expect(page.get_by_role("cell", name="status 422")).to_be_visible()
    look("host")
    look("rule", "/admin/federation/domainrule/add/")
    look("import", "/admin/federation/domainrule/import/")
    file = {
        "name": "list.txt",
        "mimeType": "text/plain",
        "buffer": f"{emil.peer.domain}\n*.example".encode(),
    }
    page.get_by_label("File").set_input_files(file)
    press("Preview")
    look("preview")
    press("Import")
    wait_until(lambda: httpx.get(f"{address}/users/{emil.handle}").status_code == 404)

    page.get_by_role("link", name="Import or export").click()
    press("Undo this import")
    wait_until(lambda: httpx.get(f"{address}/users/alice/followers").json()["users"])
