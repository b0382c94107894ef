"""A scheduled tweet outlives the death of every process."""

import time
from pathlib import Path

import httpx
import pytest

from common.times import parse_time
from deploy.local.conditions import wait_until
from tests.support.factories import RegistrationFactory
from tests.support.features.drafts import SCHEDULED, body_of, later
from tests.support.features.people import expect
from tests.support.servers.serving import start


@pytest.mark.long
def test_the_whole_site_is_killed_a_second_before(tmp_path: Path) -> None:
    server = start("serve", tmp_path)
    try:
        server.wait_until_ready()
        with httpx.Client(timeout=30) as http:
            joined = http.post(f"{server.address}/users/register", json=RegistrationFactory())
            http.headers["Authorization"] = f"Bearer {expect(200, joined)['token']}"
            body = body_of("in time", scheduled_at=later(seconds=3))
            expect(200, http.post(server.address + SCHEDULED, json=body))
            due = parse_time(body["scheduled_at"]).timestamp()
            wait_until(lambda: time.time() >= due - 1)

            server.process.kill_all()
            server = start("serve", tmp_path)
            server.wait_until_ready()
            up_at = time.time()

            wait_until(lambda: http.get(f"{server.address}/tweet").json()["tweets"])
            [tweet] = http.get(f"{server.address}/tweet").json()["tweets"]
            assert http.get(server.address + SCHEDULED).json()["scheduled"] == []
    finally:
        server.process.terminate()
        server.process.wait()
    posted_at = parse_time(tweet["created_at"]).timestamp()
    print(f"{posted_at - due:.2f} s late; up after {up_at - due + 1:.2f} s")  # noqa: T201
    assert due <= posted_at <= max(due + 2, up_at + 1)  # a slow start is an outage
