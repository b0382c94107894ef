"""Clients that others wrote for Mastodon work with this server, unmodified."""

import json
import re
import shutil
import sys
from pathlib import Path

import pytest
from cryptography.hazmat.primitives.asymmetric import ec

from deploy.local import ports
from notifications.models import Subscription
from notifications.push.encryption import PushEncryptor
from tests.clients.running import PORT_OF_SUITES, run, serving
from tests.support.features.push import ENDPOINT, Device
from tests.support.plugins.programs import require_program

pytestmark = [pytest.mark.long, pytest.mark.demo]

TOOT_FAILURES = [
    # It expects a preview that was made from an uploaded thumbnail, which this server ignores.
    "tests/integration/test_post.py::test_media_thumbnail",
    # It takes the end of a status's URL for its id. Here the URL ends with the tweet's id.
    "tests/integration/test_post.py::test_reply_last",
]


def test_toot_passes_its_own_tests(tmp_path: Path) -> None:
    toot = require_program("toot")
    source = shutil.copytree(toot / "source", tmp_path / "toot")

    with serving(tmp_path, PORT_OF_SUITES) as url:
        _, output = run(
            [sys.executable, "-m", "pytest", "-q", "--tb=short", "tests/integration"],
            source,
            TOOT_TEST_BASE_URL=url,
            PYTHONPATH=str(toot / "lib"),
            PYTEST_DISABLE_PLUGIN_AUTOLOAD="1",
        )

    closing_line = output.splitlines()[-1]
    print(f"\ntoot: {closing_line}")  # noqa: T201
    assert re.findall(r"(?m)^(?:FAILED|ERROR) (\S+)", output) == TOOT_FAILURES, output
    assert closing_line.startswith("2 failed, 112 passed"), output


def test_megalodon_reads_writes_and_streams(tmp_path: Path) -> None:
    command: list[str | Path] = [require_program("node"), Path(__file__).with_name("megalodon.cjs")]
    modules = require_program("megalodon") / "node_modules"

    with serving(tmp_path, ports.find_free()) as url:
        status, output = run([*command, url], tmp_path, NODE_PATH=str(modules))

    print(f"\nmegalodon: {output.splitlines()[-1]}")  # noqa: T201
    assert status == 0, output


@pytest.mark.parametrize("is_standard", [False, True])
def test_another_implementation_decrypts_a_push(tmp_path: Path, is_standard: bool) -> None:
    device, payload = Device(ENDPOINT), '{"title": "Grüße 👋"}'
    subscription = Subscription(endpoint=ENDPOINT, is_standard=is_standard, **device.keys)
    sealer = PushEncryptor(ec.generate_private_key(ec.SECP256R1()))

    body, headers = sealer.encrypt(payload.encode(), subscription, tag="1")

    push = {
        "body": body.hex(),
        "privateKey": f"{device.key.private_numbers().private_value:064x}",
        "authSecret": device.keys["auth"],
        "version": headers["Content-Encoding"],
        **dict(re.findall(r"\b(salt|dh)=([\w-]+)", " ".join(headers.values()))),
    }
    command = [require_program("node"), Path(__file__).with_name("decrypt.cjs"), json.dumps(push)]
    modules = require_program("http_ece") / "node_modules"
    assert run(command, tmp_path, NODE_PATH=str(modules)) == (0, payload)
