"""The commands of docs/workers.md, with a port, a folder and a virtual host of its own."""

import re
import subprocess
import sys
from pathlib import Path
from uuid import uuid4

import pytest
from django.conf import settings

from deploy.local import ports
from deploy.local.rabbitmq_management import call_management_api
from tests.support.commands import ROOT
from tests.support.plugins.programs import environment_with, need_default_servers
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV

pytestmark = [pytest.mark.e2e, pytest.mark.slow, pytest.mark.long]

PAGE = (ROOT / "docs/workers.md").read_text()
TWEET = '"content":"through the worker"'


def test_a_tweet_reaches_the_feed_only_through_the_worker(
    tmp_path: Path, empty_redis: None
) -> None:
    _make, *lines = "".join(re.findall(r"```sh\n(.*?)```", PAGE, re.DOTALL)).splitlines()
    [read_feed] = re.findall(r"`(api [^`\n]+)`", PAGE)
    need_default_servers()
    environment = environment_with("bash", "curl")
    host = f"test-readme-{uuid4().hex}"
    script = "\n".join(
        [
            "trap 'kill $(jobs -p); wait' EXIT",
            *lines,
            "SECONDS=0",  # the wait is for the worker, not for the migrations and the demo
            f"until {read_feed} | grep '{TWEET}'; do ((SECONDS < 120)); sleep 0.2; done",
        ]
    )
    for printed, own in {
        "8000": str(ports.find_free()),
        "var/dev": f"'{tmp_path}'",
        "redis://127.0.0.1:6380/12": settings.REDIS_URL,
        "vhosts/dev": f"vhosts/{host}",
        "5673/dev": f"5673/{host}",
    }.items():
        assert printed in script
        script = script.replace(printed, own)
    inherited = {
        name: value for name, value in environment.items() if name not in EMBEDDED_BACKENDS_ENV
    }
    path = f"{Path(sys.executable).parent}:{inherited['PATH']}"

    try:
        done = subprocess.run(
            ["bash", "-eu", "-c", script],
            cwd=ROOT, env=inherited | {"PATH": path}, stdin=subprocess.DEVNULL,
            capture_output=True, text=True, check=False,
        )  # fmt: skip
    finally:
        call_management_api(str(settings.RABBITMQ_URL), "DELETE", f"vhosts/{host}")

    assert done.returncode == 0, done.stderr
    feeds = re.findall(r'\{"tweets":.*', done.stdout)
    assert [TWEET in feed for feed in feeds] == [False, False, True]
