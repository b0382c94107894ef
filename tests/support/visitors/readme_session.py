"""Runs the first steps of docs/api.md with curl, line by line."""

import json
import re
import subprocess
from typing import Any

from django.conf import settings

from deploy.local.conditions import wait_until
from tests.support.plugins.programs import environment_with

API = (settings.BASE_DIR / "docs/api.md").read_text()


def run_session(base_url: str) -> None:
    """Sends the session's commands to the server at `base_url`, which has the demo data."""
    first_steps = API.split("\n## First steps\n")[1].split("\n## ")[0]
    session = re.findall(r"```sh\n(.*?)```", first_steps, re.DOTALL)
    register, post, follow, feed, search = (
        block.replace("http://127.0.0.1:8000", base_url) for block in session
    )

    registered = run(f"{register}\ndeclare -p TOKEN >&2")
    token = registered.stderr.strip()
    assert json.loads(registered.stdout)["user"]["username"] == "dora"

    assert run_for_json(f"{token}\n{post}")["message"] == "tweet created"
    assert run_for_json(f"{token}\n{follow}")["user"]["username"] == "alice"

    def read_feed() -> list[str]:
        """Returns the username behind each entry: its reposter's, or else its author's."""
        tweets = run_for_json(f"{token}\n{feed}")["tweets"]
        return [tweet.get("reposted_by", tweet["author"])["username"] for tweet in tweets]

    wait_until(lambda: read_feed() == ["dora", "alice", "alice", "alice", "alice"], seconds=30)
    wait_until(lambda: "Baked" in str(run_for_json(f"{token}\n{search}")["results"]), seconds=30)


def run_for_json(script: str) -> Any:
    """Returns the JSON that the script prints."""
    return json.loads(run(script).stdout)


def run(script: str) -> subprocess.CompletedProcess[str]:
    result = subprocess.run(
        ["bash", "-eu", "-o", "pipefail", "-c", script],
        env=environment_with("bash", "curl"),
        capture_output=True, text=True, timeout=60, check=False,
    )  # fmt: skip
    assert result.returncode == 0, result.stderr
    return result
