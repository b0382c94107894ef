"""A server keeps a thread for its pages while the provider hangs."""

from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

import httpx
import pytest

from tests.support.servers import serving
from tests.support.servers.loopback_sites import hang
from tests.support.servers.small_provider import DISCOVERY_PATH, SmallProvider

pytestmark = [pytest.mark.slow, pytest.mark.embedded]


@pytest.mark.parametrize("is_wsgi", [False, True])
def test_pages_load_while_logins_wait(tmp_path: Path, demo_data: Path, is_wsgi: bool) -> None:
    variables = serving.use_wsgi(tmp_path) if is_wsgi else {}
    with (
        SmallProvider() as provider,
        serving.start(
            "serve", tmp_path, "--threads=2", copy_of=demo_data, **variables, **provider.variables
        ) as server,
        ThreadPoolExecutor(2) as pool,
    ):
        provider.routes[DISCOVERY_PATH] = hang
        url = f"{server.address}/login/sso"
        logins = [pool.submit(httpx.get, url, follow_redirects=True, timeout=60) for _ in range(2)]
        first, second = (login.result().text for login in as_completed(logins))

    assert "School is responding slowly" in first
    assert "We cannot reach School" in second
    assert provider.count_requests(DISCOVERY_PATH) == 1
