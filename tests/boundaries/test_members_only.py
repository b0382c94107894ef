"""A site becomes members-only, loses the variable, is restored, and is opened again."""

from pathlib import Path

import httpx
import pytest
from websocket import WebSocketBadStatusException, create_connection

from tests.support.commands import run
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, start
from tests.support.visitors.app_session import run_app_session

pytestmark = pytest.mark.slow


def manage(data: Path, *words: str, **variables: str) -> tuple[int, str]:
    environment = EMBEDDED_BACKENDS_ENV | {"DATA_DIR": str(data)} | variables
    result = run("manage.py", *words, environment=environment)
    return result.returncode, result.stdout + result.stderr


def test_only_open_site_publishes_a_members_only_site(tmp_path: Path, demo_data: Path) -> None:
    with start("serve", tmp_path, copy_of=demo_data, MEMBERS_ONLY="on") as server:
        assert httpx.get(f"{server.address}/public").status_code == 401
        assert httpx.get(f"{server.address}/site").json()["registration"] == "closed"
        assert "alice" not in httpx.get(server.address).text
        assert "refuses strangers" in manage(server.data, "doctor", MEMBERS_ONLY="on")[1]
    restored = tmp_path / "restored/var"
    assert manage(server.data, "backup", str(tmp_path / "backups"))[0] == 0
    assert manage(restored, "restore", str(tmp_path / "backups"))[0] == 0

    for command in ("serve --port 0", "run_grpc_server tweets --listen 127.0.0.1:0"):
        status, output = manage(restored, *command.split())
        assert status == 1
        assert "manage.py open_site" in output

    assert manage(restored, "open_site", "--yes")[0] == 0
    with start("serve", restored.parent) as server:
        assert httpx.get(f"{server.address}/public").json()["tweets"]
        _, findings = manage(restored, "doctor", MEMBERS_ONLY="on")
    assert "does not refuse strangers at /public, /users/somebody, /@somebody" in findings


def test_apps_stream_and_strangers_do_not(tmp_path: Path, empty_data: Path) -> None:
    variables = FAST_SIGNUP_ENV | {"MEMBERS_ONLY": "on", "REGISTRATION": "open"}
    with start("serve", tmp_path, copy_of=empty_data, **variables) as server:
        run_app_session(server.address)
        demo_login = {"email": "alice@example.com", "password": "password"}
        assert httpx.post(f"{server.address}/users/login", json=demo_login).status_code == 401

        for path in ("/live", "/api/v1/streaming?stream=public"):
            with pytest.raises(WebSocketBadStatusException, match="401"):
                create_connection(server.address.replace("http", "ws") + path, timeout=30)
        for path in ("/live/events", "/api/v1/streaming/public"):
            assert httpx.get(server.address + path).status_code == 401
