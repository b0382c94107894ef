"""Which servers `make test` starts and stops. A script stands in for Docker."""

import signal
from pathlib import Path

import pytest

from deploy.local.errors import DeployError, ServersUnavailable
from deploy.local.interrupts import Interrupted
from deploy.services import lifecycle
from deploy.services.needs import SERVICES

ALL = {"postgres-test", "redis-test", "rabbitmq-test", "elasticsearch-test"}
# A container runs while its file is not empty. No image is there or can be pulled while `offline`
# exists.
DOCKER = """#!/bin/sh
cd "${0%/*}/../containers"
[ "$1" = compose ] && [ "$2" = -f ] && shift 3
case $1 in
    up) shift 3; for name; do echo up > "$name"; done ;;
    stop) shift; for name in ${@:-*}; do : > "$name"; done ;;
    ps) for name in *; do if [ -s "$name" ]; then echo "$name"; fi; done ;;
    config) echo "image-of-$3" ;;
    image | pull) [ ! -e offline ] ;;
esac
"""


@pytest.fixture(autouse=True)
def _clone(tools: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A clone that has started nothing, on a machine without apt."""
    for name in ("DATA", "LOGS", "PID_FILES_DIR", "DOCKER_MARKER"):
        monkeypatch.setattr(lifecycle, name, tmp_path / name)


@pytest.fixture
def containers(tools: Path, tmp_path: Path) -> Path:
    (tools / "docker").write_text(DOCKER)
    (tools / "docker").chmod(0o755)
    (tmp_path / "containers").mkdir()
    return tmp_path / "containers"


def list_running(containers: Path) -> set[str]:
    return {file.name for file in containers.iterdir() if file.read_text()}


def test_docker_starts_the_servers_where_a_program_of_the_tests_is_missing(
    containers: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    lifecycle.start()

    assert list_running(containers) == ALL
    assert "some tests will be skipped: curl is missing" in capsys.readouterr().out


def test_a_missing_program_is_an_error_in_ci(
    containers: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CI", "true")

    with pytest.raises(DeployError, match="curl is missing") as raised, lifecycle.running():
        pass

    assert raised.type is DeployError
    assert list_running(containers) == set()


def test_an_interrupted_run_stops_only_the_servers_that_it_started(containers: Path) -> None:
    (containers / "redis-test").write_text("up")

    with pytest.raises(Interrupted), lifecycle.running():  # noqa: PT012
        assert list_running(containers) == ALL
        raise Interrupted(signal.SIGINT)

    assert list_running(containers) == {"redis-test"}


@pytest.mark.parametrize(
    ("url", "is_started"),
    [
        ("postgresql://test:test@localhost:5433/test_db", True),
        ("postgres://test:test@127.0.0.1:5433/other_test?sslmode=disable", True),
        ("postgres://test:test@127.0.0.1:5432/test_db", False),
        ("postgres://test:test@db.example.com:5433/test_db", False),
        ("postgres://test:test@localhost/test_db", False),
        ("sqlite:///test.sqlite3", False),
    ],
)
def test_a_server_is_left_out_if_its_variable_names_another(
    containers: Path, monkeypatch: pytest.MonkeyPatch, url: str, is_started: bool
) -> None:
    monkeypatch.setenv("DATABASE_URL", url)

    with lifecycle.running():
        assert ("postgres-test" in list_running(containers)) is is_started
        assert lifecycle.is_started_here(5433) is is_started
        assert lifecycle.is_started_here(6380)

    assert not lifecycle.is_started_here(6380)


def test_servers_of_ones_own_need_neither_docker_nor_apt_nor_our_ports(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    for service in SERVICES:
        monkeypatch.setenv(service.variable, "scheme://127.0.0.1:1")

    with lifecycle.running():
        assert not any(lifecycle.is_started_here(service.port) for service in SERVICES)


def test_without_docker_and_apt_the_servers_are_unavailable() -> None:
    with (
        pytest.raises(ServersUnavailable, match=r"no Docker, no apt, and no .*redis-server"),
        lifecycle.running(),
    ):
        pass


def test_without_their_images_the_servers_are_unavailable(
    containers: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    (containers / "offline").touch()

    with pytest.raises(ServersUnavailable, match="pull postgres-test` failed"), lifecycle.running():
        pass

    assert "MB  into Docker" in capsys.readouterr().out
