"""`make run LIVELY=1`."""

from pathlib import Path

import httpx
import pytest
from django.utils import timezone

from common.ids import first_id_at
from deploy.local.conditions import wait_until
from tests.support.serving import start


@pytest.mark.slow
def test_a_lively_site_talks_and_stops(tmp_path: Path, demo_data: Path) -> None:
    first_id = first_id_at(timezone.now())

    def find_newest() -> int:
        response = httpx.get(f"{server.address}/public?limit=1", timeout=30)
        return int(response.json()["tweets"][0]["id"])

    with start("serve", tmp_path, copy_of=demo_data, LIVELY="1") as server:
        wait_until(lambda: find_newest() >= first_id, seconds=120)

    assert server.process.wait() == 0
    assert not server.process.find_in_log("(Traceback)")
