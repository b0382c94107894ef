"""The `grpcurl` commands of `docs/api/grpc.md` work as they are written."""

import os
import re
import subprocess
import sys
from collections.abc import Iterator

import pytest

from accounts.models import User
from grpc_services.servers import Server
from tests.support.commands import ROOT
from tests.support.factories import TweetFactory
from tests.support.plugins.programs import require_program

pytestmark = pytest.mark.long

PAGE = (ROOT / "docs/api/grpc.md").read_text()
FIRST_COMMANDS, TOKEN_COMMANDS = re.findall(r"```sh\n(.*?)```", PAGE, flags=re.DOTALL)
KEY = "k" * 32


@pytest.fixture
def port(transactional_db: None) -> Iterator[int]:
    server = Server("accounts", "tweets", address="127.0.0.1:0")
    server.start()
    yield server.port
    server.stop()


def run(commands: str, port: int, key: str = "") -> subprocess.CompletedProcess[str]:
    script = commands.replace(":50051", f":{port}").replace(".venv/bin/python", sys.executable)
    path = f"{require_program('grpcurl').parent}{os.pathsep}{os.defpath}"
    return subprocess.run(
        ["sh", "-ec", script],
        env={"PATH": path, "KEY": key},
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )


def test_the_first_commands_list_the_methods_and_read_a_user_and_a_tweet(
    port: int, alice: User
) -> None:
    TweetFactory.create(user_id=alice.id, content="The first snow.")

    result = run(FIRST_COMMANDS, port)

    assert result.returncode == 0, result.stderr
    assert "user_service.User.GetFollowerIds" in result.stdout
    assert '"username": "alice"' in result.stdout
    assert '"content": "The first snow."' in result.stdout


def test_only_a_token_from_the_right_key_reads_a_user(port: int, alice: User, settings) -> None:
    settings.GRPC_TOKEN_KEYS = [KEY]

    result = run(TOKEN_COMMANDS, port, KEY)

    assert ('"username": "alice"' in result.stdout, result.stderr) == (True, "")
    assert "the service token is missing or invalid" in run(TOKEN_COMMANDS, port, "x" * 32).stderr
