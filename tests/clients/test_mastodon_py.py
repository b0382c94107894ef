"""Mastodon.py's own tests, against this server in place of their recordings."""

import os
import re
import shutil
import sys
import tomllib
from pathlib import Path

import httpx
import pytest

from tests.clients.running import ONLY_LOOPBACK, PORT_OF_SUITES, run, serving
from tests.support.plugins.programs import require_program

pytestmark = [pytest.mark.long, pytest.mark.demo]

# The tests that fail, with their reasons, and those that are left out.
KNOWN = tomllib.loads(Path(__file__).with_name("mastodon_py.toml").read_text())

PLUGINS = ("pytest_recording.plugin", "pytest_mock", "requests_mock.contrib._pytest_plugin")
SCOPES = "read write follow push"
# As in the suite.
PASSWORD = "5fc638e0e53eafd9c4145b6bb852667d"  # pragma: allowlist secret
# The accounts of the suite's `setup.sql`, with the names of their tokens. `admin` is reserved here.
ACCOUNTS = {
    "admin1": "ACCESS_TOKEN_2",
    "admin2": None,
    "mastodonpy_test": "ACCESS_TOKEN",
    "mastodonpy_test_2": "ACCESS_TOKEN_3",
}


def create_accounts(url: str) -> dict[str, str]:
    """Returns the credentials, by the ends of the placeholders that the suite has for them."""

    def post(path: str, **fields: str) -> dict[str, str]:
        return httpx.post(url + path, json=fields).raise_for_status().json()

    app = post(
        "/api/v1/apps",
        client_name="Mastodon.py test suite",
        redirect_uris="urn:ietf:wg:oauth:2.0:oob",
        scopes=SCOPES,
    )
    client = {name: app[name] for name in ("client_id", "client_secret")}
    credentials = {name.upper(): value for name, value in client.items()}
    for username, token_name in ACCOUNTS.items():
        email = f"{username}@localhost"
        post("/users/register", username=username, email=email, password=PASSWORD)
        if token_name:
            login = {"username": email, "password": PASSWORD, "scope": SCOPES}
            token = post("/oauth/token", grant_type="password", **client, **login)
            credentials[token_name] = token["access_token"]
    httpx.patch(
        f"{url}/api/v1/accounts/update_credentials",
        json={"locked": True, "access_token": credentials["ACCESS_TOKEN"]},
    ).raise_for_status()
    return credentials


def prepare_suite(source: Path, credentials: dict[str, str]) -> None:
    """Puts the accounts in. Tests that would replay a recording ask the server instead."""
    for file in (source / "tests").glob("*.py"):
        text = re.sub(
            r"__MASTODON_PY_TEST_(\w+)", lambda name: credentials[name[1]], file.read_text()
        )
        text = text.replace('"@admin ', '"@admin1 ')
        file.write_text(text.replace("record_mode='none'", "record_mode='all'"))


def test_mastodon_py_passes_its_own_tests(tmp_path: Path) -> None:
    package = require_program("mastodon_py")
    source = shutil.copytree(
        package / "source", tmp_path / "suite", ignore=shutil.ignore_patterns("*.yaml", "*.pkl")
    )
    options = [
        *("-q", "--tb=short", "--show-capture=no", "--override-ini=addopts=", "--record-mode=all"),
        *(f"-p{plugin}" for plugin in PLUGINS),
        *(f"--deselect=tests/{name}" for group in KNOWN["left_out"] for name in group["tests"]),
    ]

    with serving(tmp_path, PORT_OF_SUITES) as url:
        prepare_suite(source, create_accounts(url))
        _, output = run(
            [sys.executable, "-m", "pytest", *options, "tests"],
            source,
            PYTHONPATH=os.pathsep.join([str(ONLY_LOOPBACK), str(package / "lib")]),
            PYTEST_DISABLE_PLUGIN_AUTOLOAD="1",
        )

    (tmp_path / "suite.log").write_text(output)
    print(f"\nMastodon.py: {output.splitlines()[-1]}")  # noqa: T201
    failed = set(re.findall(r"(?m)^(?:FAILED|ERROR) tests/(\S+)", output))
    listed = {name for group in KNOWN["failing"] for name in group["tests"]}
    surprises = {"fail": sorted(failed - listed), "pass though listed": sorted(listed - failed)}
    assert surprises == {"fail": [], "pass though listed": []}, f"see {tmp_path / 'suite.log'}"
