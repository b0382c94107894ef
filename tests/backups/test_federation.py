"""A site with a remote follower is backed up, and its copies are paused."""

import json
from pathlib import Path

import httpx
import pytest

from deploy.local.conditions import wait_until
from tests.backups.installations import (
    Installation,
    kill_at,
    list_backups,
    owned_database,
    read_manifest,
)
from tests.formats import postgresql
from tests.support.features.federating import SITE_URL
from tests.support.samples.media import photo
from tests.support.servers.certificates import Authority
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import ACTIVITY_JSON, Peer, Person
from tests.support.servers.serving import start

pytestmark = [pytest.mark.slow, pytest.mark.long]

OPEN = {"FEDERATION": "open", "SITE_URL": SITE_URL}
IS_PAUSED = "SELECT is_paused FROM federation_sitestate"
KEYS = "SELECT user_id, private_pem FROM federation_key"
FOLLOWERS = "SELECT user_id, actor_id, follow_uri FROM federation_follower WHERE is_accepted"
AVATARS = "SELECT stored_avatar_url FROM federation_actor WHERE stored_avatar_url <> ''"
POSTS = "SELECT id, uri, media FROM tweets_tweet WHERE media <> ''"
WAITING = "SELECT inbox, kind, waits_for FROM federation_delivery WHERE waits_for <> ''"
# At this moment the databases are in place, and nothing has been migrated or rebuilt.
AFTER_COMMIT = ("os.rename", ".restoring/files")


@pytest.fixture(scope="module")
def original(
    tmp_path_factory: pytest.TempPathFactory, empty_data: Path, peer_authority: Authority
) -> Installation:
    """A stopped site on which dora, who has an avatar, follows alice and has sent her an image.

    Erik follows alice, too. His `Accept` is set aside, because his inbox fails.
    """
    site = Installation(tmp_path_factory.mktemp("original"), **OPEN)
    variables = OPEN | {"OUTGOING_ALLOW": "127.0.0.21/32", "SSL_CERT_FILE": peer_authority.file}
    with (
        Peer(peer_authority) as peer,
        start("serve", site.folder, "--no-seed", copy_of=empty_data, **variables) as server,
        httpx.Client(base_url=server.address, timeout=30) as client,
    ):
        alice = {"username": "alice", "email": "alice@example.com", "password": "a long secret"}
        client.post("/users/register", json=alice).raise_for_status()
        [(alice_id,)] = site.query("SELECT id FROM accounts_user")
        peer.routes["/photo"] = respond(200, photo(), {"Content-Type": "image/jpeg"})
        image = {"type": "Image", "url": f"{peer.url}/photo"}
        dora = Person(peer, "dora", icon=image)
        alice_uri = f"{SITE_URL}/ap/users/{alice_id}"
        note = dora.note(mentions=[alice_uri], attachment=image)
        send(client, dora, "Follow", alice_uri)
        send(client, dora, "Create", note)
        wait_until(lambda: peer.activities and site.query(AVATARS) and site.query(POSTS))

        peer.routes["/failing"] = respond(503, b"", {"Retry-After": "3600"})
        erik = Person(peer, "erik", inbox=f"{peer.url}/failing", endpoints={})
        send(client, erik, "Follow", alice_uri)
        wait_until(lambda: site.query(WAITING))
    return site


def send(client: httpx.Client, person: Person, kind: str, target: object) -> None:
    body = json.dumps(person.activity(kind, target)).encode()
    headers = person.sign(f"{SITE_URL}/ap/inbox", body) | {"content-type": ACTIVITY_JSON}
    del headers["host"]
    client.post("/ap/inbox", content=body, headers=headers).raise_for_status()


@pytest.fixture(scope="module")
def backups(original: Installation) -> Path:
    original.succeed("backup", original.folder / "backups")
    return original.folder / "backups"


def test_a_backup_counts_local_accounts_and_pauses_nothing(original, backups) -> None:
    assert read_manifest(list_backups(backups)[0])["accounts"] == 1
    assert original.query(IS_PAUSED) == {(False,)}


@pytest.mark.demo
def test_a_copy_is_paused_from_its_first_moment_until_it_resumes(original, backups, tmp_path):
    site = Installation(tmp_path, **OPEN)
    kill_at(site, *AFTER_COMMIT, "restore", backups)
    assert site.query(IS_PAUSED) == {(True,)}
    assert "was interrupted" in site.fail("resume_federation")

    assert "Federation is paused" in site.run("restore", backups).stderr
    assert site.query(KEYS) == original.query(KEYS) != set()
    assert site.query(FOLLOWERS) == original.query(FOLLOWERS) != set()
    assert site.query(POSTS) == original.query(POSTS)
    assert site.query(WAITING) == original.query(WAITING) != set()
    assert site.list_files() == original.list_files() != {}

    assert "2 remote profiles" in site.succeed("resume_federation")
    assert site.query(IS_PAUSED) == {(False,)}


@pytest.mark.demo
def test_a_trial_without_the_sites_variables_starts_but_cannot_resume(backups, tmp_path) -> None:
    trial = Installation(tmp_path)

    assert "FEDERATION is off" in trial.run("restore", backups).stderr
    with trial.serve():
        assert "cannot be off" in trial.fail("resume_federation")


@pytest.mark.real
def test_a_database_of_its_own_on_postgresql_is_paused(
    original, backups, empty_postgresql, tmp_path
):
    """The first restore converts a backup of SQLite, and the second loads a dump."""
    with owned_database("federation") as url:
        urls = {"DATABASE_URL": empty_postgresql, "FEDERATION_DATABASE_URL": url}
        site = Installation(tmp_path / "site", **OPEN, **urls)
        kill_at(site, *AFTER_COMMIT, "restore", backups)
        assert postgresql.query(url, IS_PAUSED) == {(True,)}
        site.succeed("restore", backups)
        site.succeed("resume_federation")
        site.succeed("backup", tmp_path / "dumps")

        kill_at(site, *AFTER_COMMIT, "restore", tmp_path / "dumps", "--replace")
        assert postgresql.query(url, IS_PAUSED) == {(True,)}
        site.succeed("restore", tmp_path / "dumps")

        assert postgresql.query(url, KEYS) == original.query(KEYS)
        assert postgresql.query(url, FOLLOWERS) == original.query(FOLLOWERS)
        assert postgresql.query(url, WAITING) == original.query(WAITING)
        assert postgresql.query(empty_postgresql, POSTS) == original.query(POSTS)
        assert site.list_files() == original.list_files()
        assert site.succeed("audit", "--wait=0").splitlines()[-1] == "no differences"
