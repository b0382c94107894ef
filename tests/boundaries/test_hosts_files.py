"""The files for three hosts, filled as the manual says. `make chaos HOSTS=3` runs them."""

import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from django.core.management import get_commands

from deploy.hosts import lifecycle
from deploy.hosts.configuration import read_pairs
from deploy.local.errors import DeployError
from deploy.local.processes import ROOT
from tests.boundaries.test_boundaries import PRODUCTION
from tests.support.commands import run
from tests.support.plugins.programs import require_program

MANUAL = (ROOT / "docs/operations/several-hosts.md").read_text()


def fill(folder: Path, secret: str) -> subprocess.CompletedProcess[str]:
    """Runs the manual's commands with its example of hosts.env."""
    [values] = re.findall(r"```sh\n(HOST=.*?)```", MANUAL, re.DOTALL)
    [commands] = re.findall(r"```sh\n([^`]*deploy.hosts.filling[^`]*)```", MANUAL)
    (folder / "hosts.env").write_text(values.replace("…", secret))
    script = commands.replace("/root/", f"{folder}/").replace("python3.14", sys.executable)
    return subprocess.run(
        ["sh", "-e", "-c", script], cwd=ROOT, capture_output=True, text=True, check=False
    )


@pytest.fixture(scope="module")
def filled(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("hosts")
    answer = fill(folder, "0123abcd" * 6)
    assert answer.returncode == 0, answer.stderr
    return folder / "filled"


def test_the_manual_says_where_each_file_goes(filled: Path) -> None:
    assert [file.name for file in filled.iterdir() if file.name not in MANUAL] == []


def test_only_their_owner_can_read_the_files(filled: Path) -> None:
    assert {file.stat().st_mode & 0o777 for file in filled.iterdir()} == {0o600}


def test_the_variable_of_the_unit_is_left_to_systemd(filled: Path) -> None:
    assert "ExecStart=/usr/bin/env $PROCESS_%i\n" in (filled / "process.conf").read_text()


@pytest.mark.parametrize("secret", ["", "a/b@c"])
def test_a_secret_that_would_break_a_file_is_refused(tmp_path: Path, secret: str) -> None:
    answer = fill(tmp_path, secret)

    assert answer.returncode == 1
    assert re.match(r"\w+: must be set, to letters", answer.stderr)
    assert not (tmp_path / "filled").exists()


def test_haproxy_accepts_its_file(filled: Path, tmp_path: Path) -> None:
    environment = {"PROXY_USER": "daemon", "PROXY_GROUP": "daemon", "CERTIFICATES": str(tmp_path)}
    command = [require_program("haproxy"), "-c", "-f", filled / "haproxy.cfg"]

    answer = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    assert answer.returncode == 0, answer.stderr


def test_production_accepts_the_variables(filled: Path) -> None:
    environment = PRODUCTION | read_pairs(filled / "site.env")
    script = "from twitter_project.settings.prod import *; print(GRPC_KEEPALIVE_SECONDS)"

    answer = run("-c", script, environment=environment)

    assert answer.stdout == "2.0\n", answer.stderr


def test_each_host_runs_every_kind_of_process(filled: Path) -> None:
    lines = map(shlex.split, read_pairs(filled / "processes.env").values())
    commands = {words[words.index("manage.py") + 1] for words in lines}

    assert commands == {"serve"} | {name for name in get_commands() if name.startswith("run_")}


def test_postgresql_acknowledges_no_write_without_a_standby(filled: Path) -> None:
    cluster = yaml.safe_load((filled / "patroni.yml").read_text())["bootstrap"]["dcs"]

    assert (cluster["synchronous_mode"], cluster["synchronous_mode_strict"]) == (True, True)


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.setattr(lifecycle, "FOLDER", tmp_path)
    monkeypatch.setattr(lifecycle, "_OWNER_FILE", tmp_path / "clone")
    return tmp_path


def test_a_folder_of_another_program_is_not_taken_for_hosts(folder: Path) -> None:
    (folder / "data").touch()

    with pytest.raises(DeployError, match="was not made by `make hosts`"):
        lifecycle.is_running()


def test_the_hosts_of_another_clone_are_refused_until_it_is_gone(folder: Path) -> None:
    (folder / "clone").write_text(str(folder))
    (folder / "manage.py").touch()
    with pytest.raises(DeployError, match="belong to the clone in"):
        lifecycle.is_running()

    (folder / "manage.py").unlink()
    assert not lifecycle.is_running()
