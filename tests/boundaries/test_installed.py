"""The command `microblog`, from the project's wheel in an environment of its own."""

import re
import subprocess
import sys
from pathlib import Path

import httpx
import pytest

from deploy.local import ports
from deploy.local.processes import Process
from tests.support.commands import ROOT
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, Server
from upkeep.version import DATA_FORMAT, VERSION


def uv(*arguments: object) -> None:
    """Takes packages from uv's cache without asking for newer ones; downloads if any is missing."""
    command = [sys.executable, "-m", "uv", "--quiet", "--system-certs", *map(str, arguments)]
    for option in (["--offline"], []):
        done = subprocess.run(
            [*command, *option], cwd=ROOT, capture_output=True, text=True, check=False
        )
        if done.returncode == 0:
            return
    pytest.fail(done.stderr)


def install(folder: Path) -> Path:
    """Builds the wheel and returns the command."""
    environment = folder / "environment"
    uv("build", "--wheel", "--out-dir", folder / "wheel")
    uv("venv", "--python", sys.executable, environment)
    [wheel] = (folder / "wheel").glob("*.whl")
    uv("pip", "install", "--python", environment, "-c", "requirements/base.txt", wheel)
    return environment / "bin/microblog"


@pytest.mark.slow
def test_it_serves_from_any_folder_with_its_data_in_the_users(tmp_path: Path) -> None:
    command, folder = install(tmp_path), tmp_path / "folder"
    share = tmp_path / "Application Support"  # macOS has a blank in its path
    folder.mkdir()
    port = ports.find_free()
    environment = {**EMBEDDED_BACKENDS_ENV, "DATA_DIR": "", "XDG_DATA_HOME": str(share)}
    process = Process(
        tmp_path / "log", "serve", "--no-seed", "--port", str(port),
        program=[str(command)], cwd=str(folder), **environment,
    )  # fmt: skip
    server = Server(process, f"http://127.0.0.1:{port}", share / "microblog")
    try:
        server.wait_until_ready()
        with httpx.Client(base_url=server.address, timeout=60) as client:
            account = {"email": "dora@example.com", "username": "dora", "password": "pass123"}
            token = client.post("/users/register", json=account).json()["token"]
            headers = {"Authorization": f"Bearer {token}"}
            client.post("/tweet", json={"content": "a zebra crossing"}, headers=headers)

            page = client.get("/@dora", headers={"Accept": "text/html"}).text
            sheets = re.findall(r'<link rel="stylesheet" href="([^"]+)">', page)

            assert "a zebra crossing" in page
            assert "Connect an app" in client.get("/help/apps").text
            assert sheets
            assert {client.get(sheet).headers["Content-Type"] for sheet in sheets} == {
                'text/css; charset="utf-8"'
            }
    finally:
        process.terminate()
        process.wait()

    assert process.find_in_log("The data is in (.+)") == str(server.data)
    assert (server.data / "db.sqlite3").exists()
    assert not list(folder.iterdir())
    assert list(tmp_path.glob(f"wheel/microblog-{VERSION}-*.whl"))
    printed = subprocess.check_output([command, "--version"], text=True)
    assert printed == f"{VERSION} (data format {DATA_FORMAT})\n"
    assert list(tmp_path.glob("environment/lib/*/*/microblog/*/installing/files/Caddyfile"))
