"""A site is backed up while people use it, and answers the same after a restore elsewhere."""

import re
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest

from deploy.local.conditions import wait_until
from tests.backups.installations import Installation, list_backups, owned_database, read_manifest
from tests.formats import postgresql
from tests.formats.people import Site
from tests.formats.responses import find_losses
from tests.support.samples import media

pytestmark = [pytest.mark.slow, pytest.mark.long]

# Responses that the load changes, or that depend on when the events were handled.
CHANGED_BY_LOAD = re.compile(r"/public|/search\?q=has:media")


@contextmanager
def load(site: Site) -> Iterator[list[str]]:
    """Posts pictures, deletes tweets, and changes URLs. Gives the ids of the tweets that stay."""
    site.register("busy")
    site.register("other")
    stop, kept = threading.Event(), []

    def post(content: str) -> str:
        media_id = site.upload("busy", "/media", media.photo((40, 30)))["media"]["id"]
        return site.post("busy", content, media_ids=[media_id])

    def work() -> None:
        while not stop.is_set():
            kept.append(post(f"stays {len(kept)}"))
            site.do("busy", "DELETE", f"/tweet/{post('goes')}")
            for method in ("POST", "DELETE"):
                site.do("busy", method, "/users/other/block")

    with ThreadPoolExecutor(1) as pool:
        working = pool.submit(work)
        try:
            wait_until(lambda: len(kept) >= 2 or working.done(), 60)
            yield kept
        finally:
            stop.set()
        working.result()


@pytest.mark.parametrize(
    ("vendor", "target"),
    [
        pytest.param("sqlite", "sqlite", marks=pytest.mark.demo),
        pytest.param("sqlite", "postgresql", marks=pytest.mark.real),
        pytest.param("postgresql", "postgresql", marks=pytest.mark.real),
    ],
)
def test_a_restored_site_answers_as_before(vendor: str, target: str, tmp_path: Path) -> None:
    with ExitStack() as stack:
        old, new = Installation(tmp_path / "old"), Installation(tmp_path / "new")
        if vendor == "postgresql":
            old.variables["DATABASE_URL"] = stack.enter_context(postgresql.create("backed_up"))
        if target == "postgresql":
            new.variables["DATABASE_URL"] = stack.enter_context(owned_database("restored"))
        answers = [one for one in old.unpack() if not CHANGED_BY_LOAD.match(one.path)]
        old.set_clock(3, vendor)
        with old.serve() as site, load(site) as kept:
            acknowledged = kept.copy()
            old.succeed("backup", tmp_path / "backups")
        assert read_manifest(list_backups(tmp_path / "backups")[0])["lost_files"] == 0

        new.set_clock(3, vendor, later=300)
        new.succeed("restore", tmp_path / "backups")

        assert new.succeed("audit", "--wait=0").splitlines()[-1] == "no differences"
        new.set_clock(3, vendor, later=600)
        with new.serve() as site:
            assert find_losses(site, answers, format=3) == []
            tweets = site.do("", "GET", "/users/busy/tweets?limit=100")["tweets"]
            assert {tweet["id"] for tweet in tweets} >= set(acknowledged)
            urls = [tweet["media"][0]["url"] for tweet in tweets]
            paths = [url.removeprefix(site.address) for url in urls]
            assert {site.ask("", "GET", path).status_code for path in paths} == {200}
            site.do("alice", "POST", f"/tweet/{acknowledged[0]}/like")  # an id from a sequence
