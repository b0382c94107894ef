"""`make run LIVELY=1`."""

from pathlib import Path

import httpx
import pytest
from django.utils import timezone

from common.ids import first_id_at
from deploy.local.conditions import wait_until
from tests.support.servers.serving import QUICK_BCRYPT, start


@pytest.mark.slow
@pytest.mark.parametrize("count", [1, pytest.param(2, marks=pytest.mark.long)])
def test_a_lively_site_talks_and_stops(tmp_path: Path, demo_data: Path, count: int) -> None:
    """Its first action is a tweet. The next tweet takes 20 seconds on average."""
    first_id = first_id_at(timezone.now())

    def count_new() -> int:
        response = httpx.get(f"{server.address}/public?limit={count}", timeout=30)
        return sum(int(tweet["id"]) >= first_id for tweet in response.json()["tweets"])

    with start("serve", tmp_path, copy_of=demo_data, LIVELY="1", **QUICK_BCRYPT) as server:
        wait_until(lambda: count_new() == count, seconds=120 * count)

    assert server.process.wait() == 0
    assert not server.process.find_in_log("(Traceback)")
