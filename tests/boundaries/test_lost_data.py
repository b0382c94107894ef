"""A site loses its data or moves, and its operator types the commands that the messages print."""

import re
import shutil
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest
import redis

from deploy.services.servers import PASSWORD, USER
from tests.support.servers.compose_host import ComposeHost, compose_host
from tests.support.servers.one_server import (
    OneServer,
    one_server,
    publish_working_tree,
    read_commands,
)
from twitter_project import env_file
from upkeep.program import COMPOSE_VARIABLES

pytestmark = pytest.mark.long

[INSTALL] = read_commands("Install")
MANAGE = "docker compose run --rm manage"
ADMIN_FLAGS = "--admin-username dora --admin-email dora@example.com"
FLAGS = f"--site-name Tea --email-url none {ADMIN_FLAGS}"
DORA = {"email": "dora@example.com", "password": "ferry to the islands"}
ERIN = {"email": "erin@example.com", "password": "not the demo's"}
ERINS_ANSWERS = ["erin", ERIN["email"], ERIN["password"], ERIN["password"]]
REFUSAL = "the database has no account, although init has set up this site"


def list_commands(message: str) -> list[str]:
    """Returns the printed commands, without the `sudo` that only a real server has."""
    return [re.sub(r"^sudo -u \S+ ", "", text) for text in re.findall(r"`(.+?)`", message)]


def can_log_in(port: int, account: dict[str, str], domain: str = "localhost") -> bool:
    headers = {"Host": domain, "Forwarded": "for=127.0.0.1;proto=https"}
    url = f"http://127.0.0.1:{port}/users/login"
    return httpx.post(url, json=account, headers=headers, timeout=60).is_success


@pytest.fixture(scope="module")
def installed_host(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ComposeHost]:
    repository = tmp_path_factory.mktemp("repository")
    publish_working_tree(repository)
    [commands] = read_commands("Install", "compose.md")
    with compose_host(repository) as host:
        host.run_all(commands[: commands.index(f"{MANAGE} init --compose")])
        host.inputs = [DORA["password"], DORA["password"]]
        host.run(f"{MANAGE} init --compose --domain localhost {FLAGS}")
        host.run(f"{MANAGE} backup /var/backups/microblog")
        yield host


@pytest.fixture
def host(installed_host: ComposeHost) -> Iterator[ComposeHost]:
    text = find_file(installed_host).read_text()
    yield installed_host
    find_file(installed_host).write_text(text)


def find_file(host: ComposeHost) -> Path:
    return host.compose_folder / "config/.env"


def add_lines(host: ComposeHost, *lines: str) -> None:
    with find_file(host).open("a") as file:
        file.writelines(f"{line}\n" for line in lines)


def lose_volumes(host: ComposeHost) -> list[str]:
    """Returns the commands that the site prints when it refuses to start."""
    host.run("docker compose down --volumes")
    refusal = host.run(f"{MANAGE} serve --port 0 --migrate", status=1)
    assert REFUSAL in refusal
    return list_commands(refusal)


def test_a_site_without_its_volumes_is_restored_as_printed(host: ComposeHost) -> None:
    stop, restore, _, start = lose_volumes(host)
    assert restore in host.run(f"{MANAGE} doctor", status=1)
    host.run(f"{MANAGE} migrate_databases")  # tables alone do not make a site
    assert REFUSAL in host.run(f"{MANAGE} serve --port 0", status=1)
    backup_refusal = host.run(f"{MANAGE} backup /var/backups/microblog", status=1)

    output = host.run_all([stop, restore, start])

    assert can_log_in(host.project.ports["site"], DORA)
    assert restore in backup_refusal
    assert "move" not in backup_refusal
    assert "manage.py" not in output


def test_a_site_without_its_volumes_begins_again_as_printed(host: ComposeHost) -> None:
    add_lines(host, "DATABASE_URL=postgres:///old")  # earlier versions wrote the container's values
    _, restore, init, start = lose_volumes(host)
    host.inputs = [*ERINS_ANSWERS]

    output = host.run_all([init, start])

    assert "Warning: backups will fail" in output
    assert can_log_in(host.project.ports["site"], ERIN)
    assert restore in host.run(f"{MANAGE} backup /var/backups/microblog", status=1)


def test_a_backup_from_compose_restores_without_docker(host: ComposeHost) -> None:
    assert env_file.read(find_file(host)).keys().isdisjoint(COMPOSE_VARIABLES)
    with one_server() as server:
        prepare(server)
        shutil.copytree(host.backups, server.backups)
        # The tests' servers have other ports than the guide's.
        urls = " ".join(
            f"{name}={server.variables[name]}" for name in ("DATABASE_URL", "REDIS_URL")
        )
        restore = ".venv/bin/python manage.py restore /var/backups/microblog"
        error = server.run(f"env {urls} DATA_DIR=/dev/null/data {restore}", status=1)

        server.run(f"env {urls} {restore}")
        with (server.home / ".env").open("a") as file:
            file.write(f"PORT={server.port}\n")
        server.run_all([find_init(), "systemctl start microblog"])

        assert can_log_in(server.port, DORA)
    assert "/dev/null/data (see DATA_DIR)" in error


def test_a_restore_in_compose_writes_no_value_of_the_container(host: ComposeHost) -> None:
    written = env_file.read(find_file(host))
    host.run("docker compose down --volumes")
    find_file(host).unlink()
    assert f"{MANAGE} init --compose" in host.run(f"{MANAGE} doctor", status=1)

    host.run(f"{MANAGE} restore /var/backups/microblog")

    assert env_file.read(find_file(host)) == written


def test_a_wrong_value_is_named_with_the_hosts_path(host: ComposeHost) -> None:
    add_lines(host, "REGISTRATION=opne")

    assert "REGISTRATION in config/.env must be" in host.run(f"{MANAGE} doctor", status=1)


def test_an_unreadable_file_is_given_to_the_images_user(host: ComposeHost) -> None:
    find_file(host).chmod(0)
    output = host.run(f"{MANAGE} doctor", status=1)
    find_file(host).chmod(0o600)

    assert list_commands(output) == ["chown --recursive 10001 config"]


@pytest.mark.parametrize("command", ["doctor", "sendtestemail you@example.com"])
def test_a_mail_server_at_localhost_gets_a_hint(host: ComposeHost, command: str) -> None:
    add_lines(host, "EMAIL_URL=smtp://localhost:1", "EMAIL_FROM=tea@example.com")

    assert "localhost is the container itself" in host.run(f"{MANAGE} {command}", status=1)


def test_doctor_notices_that_caddy_is_down(host: ComposeHost) -> None:
    host.run("docker compose stop caddy")

    [line] = re.findall(r"warning +site url: .*", host.run(f"{MANAGE} doctor"))

    assert "the connection fails" in line
    assert list_commands(line) == ["docker compose logs caddy"]


def test_doctor_reports_a_database_that_is_down_once(host: ComposeHost) -> None:
    url = "postgres://microblog@127.0.0.1:1/microblog"

    output = host.run(f"docker compose run --rm -e DATABASE_URL={url} manage doctor", status=1)

    assert re.findall(r"(?m)^PROBLEM +(.+?):", output) == ["default database"]


def find_init() -> str:
    return next(command for command in INSTALL if command.endswith("manage.py init"))


def prepare(server: OneServer) -> None:
    server.run_all(INSTALL[: INSTALL.index(find_init())])


def lose_database(server: OneServer) -> list[str]:
    """Keeps the files and Redis. Returns the commands that the site prints when it refuses."""
    url = f"postgres://{USER}:{PASSWORD}@127.0.0.1:{server.server_ports.postgres}/microblog"
    server.run("systemctl stop microblog")
    server.run(f"psql -c 'DROP OWNED BY microblog' {url}")
    refusal = server.run(".venv/bin/python manage.py serve --migrate", status=1)
    assert REFUSAL in refusal
    assert "Serving" not in refusal  # so it has not responded to another server
    return list_commands(refusal)


def test_a_federating_site_under_systemd_goes_on_in_both_ways() -> None:
    with one_server() as server:
        prepare(server)
        server.inputs = [DORA["password"], DORA["password"]]
        server.run(f"{find_init()} --domain our.example --federation listed {FLAGS}")
        server.run_all(["systemctl start microblog", "systemctl start microblog-backup"])

        stop, restore, _, start = lose_database(server)
        output = server.run_all([stop, restore, start])
        assert can_log_in(server.port, DORA, "our.example")
        assert f"{server.home}/manage.py resume_federation" in output

        *_, init, start = lose_database(server)
        server.inputs = [*ERINS_ANSWERS]
        with redis.Redis(port=server.server_ports.redis) as cache:
            cache.set("tweet:1", "a cached tweet of the lost data")
            server.run_all([init, start])
            assert not cache.exists("tweet:1")
        assert can_log_in(server.port, ERIN, "our.example")


def test_an_interrupted_init_is_finished_as_printed() -> None:
    with one_server() as server:
        prepare(server)
        (server.home / "var").touch()  # `init` fails after it has written `.env`
        server.inputs = [DORA["password"], DORA["password"]]
        server.run(f"{find_init()} --domain localhost {FLAGS}", status=1)
        (server.home / "var").unlink()
        *_, init = list_commands(server.run(".venv/bin/python manage.py serve --migrate", status=1))
        server.inputs = [*ERINS_ANSWERS]

        # The guide says how to type `manage.py`.
        server.run_all([f".venv/bin/python {init}", "systemctl start microblog"])

        assert can_log_in(server.port, ERIN)
