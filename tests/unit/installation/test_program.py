"""Messages name a command as the user typed it."""

import os
import pwd
import sys
from pathlib import Path

import pytest

from tests.support.servers.compose_host import SERVICES
from upkeep.program import COMPOSE_VARIABLES, SERVICE_FILE, Commands, find_commands, find_program


@pytest.mark.parametrize(
    ("called", "program"),
    [
        ("manage.py", "manage.py"),
        ("/home/alice/microblog/manage.py", "manage.py"),
        ("/home/alice/.local/bin/microblog", "microblog"),
        ("/home/alice/.local/bin/microblog-2", "microblog-2"),
        ("/venv/lib/python3.14/site-packages/microblog/__main__.py", "microblog"),
        ("/venv/lib/python3.14/site-packages/pytest/__main__.py", "manage.py"),
    ],
)
def test_the_program_is_the_file_that_python_runs(called: str, program: str) -> None:
    assert find_program(Path(called)) == program


@pytest.mark.parametrize("service", ["site", "manage"])
def test_a_container_of_compose_names_the_hosts_commands(service: str) -> None:
    environment = SERVICES[service]["environment"]

    commands = find_commands(Path("/app/manage.py"), environment)

    assert commands.manage == "docker compose run --rm manage"
    assert set(COMPOSE_VARIABLES) <= set(environment)


@pytest.fixture
def script(tmp_path: Path) -> Path:
    """The `manage.py` of a site that `init` has installed for a user other than root."""
    unit = tmp_path / SERVICE_FILE
    unit.parent.mkdir(parents=True)
    unit.touch()
    if os.geteuid() == 0:
        os.chown(unit, pwd.getpwnam("nobody").pw_uid, -1)
    return tmp_path / "manage.py"


def test_a_site_under_systemd_names_its_user_and_its_python(script: Path) -> None:
    user = (script.parent / SERVICE_FILE).owner()

    commands = find_commands(script, {})

    assert commands.manage == f"sudo -u {user} {sys.executable} {script}"
    assert commands.restart == "systemctl restart microblog"


def test_a_file_in_another_folder_is_passed_through_sudo(script: Path) -> None:
    file = script.with_name(".env")

    commands = find_commands(Path("/opt/manage.py"), {"ENV_FILE": str(file)})

    assert commands.manage.endswith(f" env ENV_FILE={file} {sys.executable} /opt/manage.py")


@pytest.mark.parametrize("environment", [{}, SERVICES["manage"]["environment"]])
def test_a_trial_names_no_command_of_the_real_site(
    script: Path, environment: dict[str, str]
) -> None:
    assert find_commands(script, environment | {"ENV_FILE": ""}) == Commands(manage="manage.py")
