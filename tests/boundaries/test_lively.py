"""`make run LIVELY=1`."""

from pathlib import Path

import httpx
import pytest

from deploy.local.conditions import wait_until
from tests.support.serving import start


@pytest.mark.slow
def test_a_lively_site_talks_and_stops(tmp_path: Path, demo_data: Path) -> None:
    server = start("serve", tmp_path, copy_of=demo_data, LIVELY="1")
    server.wait_until_it_answers()

    def find_newest() -> str:
        return str(httpx.get(f"{server.address}/public?limit=1").json()["tweets"][0]["id"])

    first = find_newest()
    wait_until(lambda: find_newest() != first, seconds=120)
    server.process.terminate()

    assert server.process.wait() == 0
    assert not server.process.find_in_log("(Traceback)")
