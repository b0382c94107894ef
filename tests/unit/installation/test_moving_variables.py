"""The variables that `init` writes, and those that `restore` takes from a backup."""

import os
from collections.abc import Callable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from tests.unit.installation.test_init import given
from twitter_project import env_file, restored_settings
from twitter_project.installing import traces, variables
from upkeep import variable_sources
from upkeep.backups.manifest import ENV
from upkeep.program import SERVICE_FILE

# The `.env` of `init --compose` in version 0.6 has these values.
CONTAINER = {
    "DATABASE_URL": "postgres://microblog@/microblog?host=/var/run/postgresql",
    "REDIS_URL": "redis://redis:6379/0",
    "DATA_DIR": "/data/site",
    "MEDIA_DIR": "/data/site/media",
    "BACKUP_DIR": "/var/backups/microblog",
}
Restore = Callable[[dict[str, str]], dict[str, str]]


@pytest.fixture
def restore(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Restore:
    """Returns the variables that a new server without Docker gets for those of a backup."""

    def choose(backup_variables: dict[str, str]) -> dict[str, str]:
        backup_file, file = tmp_path / ENV, tmp_path / ".env"
        backup_file.parent.mkdir()
        backup_file.write_text(env_file.render(backup_variables))
        manifest: Any = SimpleNamespace(is_production=True)
        with monkeypatch.context() as new_server:
            new_server.setattr(os, "environ", {"ENV_FILE": str(file)})
            new_server.setattr(variable_sources, "_sources", {})
            file.write_text(restored_settings._choose(backup_file, manifest).new_text or "")
        return env_file.read(file)

    return choose


@pytest.mark.parametrize("is_old", [False, True])
def test_a_backup_from_compose_gets_the_servers_of_the_guide(
    restore: Restore, is_old: bool
) -> None:
    restored = restore(variables.ask(given(compose=not is_old, **CONTAINER)))

    assert {name: restored[name] for name in restored.keys() & CONTAINER} == variables.DEFAULT_URLS
    assert traces.is_set_up_by_init(Path("/nowhere/.env"), restored)


def test_a_folder_that_the_operator_chose_is_kept(restore: Restore) -> None:
    written = variables.ask(given(DATA_DIR="/data/site"))

    assert restore(written) == written


def test_a_file_that_was_written_by_hand_is_not_taken_for_that_of_init(tmp_path: Path) -> None:
    written = variables.ask(given())
    by_hand = {"SECRET_KEY": written["SECRET_KEY"]} | written

    assert traces.is_set_up_by_init(tmp_path / ".env", written)
    assert not traces.is_set_up_by_init(tmp_path / ".env", by_hand)


@pytest.mark.parametrize("name", [SERVICE_FILE, "caddy/Caddyfile"])
def test_an_edited_file_is_recognized_by_the_files_beside_it(tmp_path: Path, name: str) -> None:
    (tmp_path / name).parent.mkdir(parents=True)
    (tmp_path / name).touch()

    assert traces.is_set_up_by_init(tmp_path / ".env", {"SINGLE_PROCESS": "on"})
    assert not traces.is_set_up_by_init(tmp_path / ".env", {"RABBITMQ_URL": "amqp://a"})
