"""The commands of docs/operations/compose.md, on a Docker engine."""

import re
from collections.abc import Iterator
from contextlib import suppress

import httpx
import pytest

from deploy.local.conditions import wait_until
from deploy.services.compose import NO_DOCKER_MESSAGE, is_docker_available
from tests.boundaries.test_one_server_compose import DORA, log_in, post_with_image
from tests.support.servers.docker_host import DockerHost, docker_host
from tests.support.servers.one_server import read_commands

pytestmark = pytest.mark.long

DOCTOR = "docker compose run --rm manage doctor"
FLAGS = (
    "--domain localhost --no-members-only --email-url none "
    f"--admin-username dora --admin-email {DORA['email']}"
)


def read_guide(section: str) -> list[str]:
    return read_commands(section, "compose.md")[0]


def wait_for_page(client: httpx.Client) -> None:
    """Caddy makes its certificate after it has begun to listen."""

    def opens() -> bool:
        with suppress(httpx.TransportError):
            return client.get("/login").is_success
        return False

    wait_until(opens, 60)


@pytest.fixture(scope="module")
def host() -> Iterator[DockerHost]:
    if not is_docker_available():
        pytest.skip(NO_DOCKER_MESSAGE)
    _clone, _cd, create_folders, build, init, up = read_guide("Install")
    with docker_host(DORA["password"]) as host:
        host.run_as_root(create_folders)
        host.run_all([build, f"{init} {FLAGS}", up])
        # The first backup starts by itself, and would refuse the tests' own while it runs.
        wait_until(lambda: "Backed up" in host.run("docker compose logs backup"), 120)
        yield host


@pytest.fixture
def client(host: DockerHost) -> Iterator[httpx.Client]:
    """Caddy signs the certificate of localhost itself, with a key that lost volumes replace."""
    address = f"https://localhost:{host.port}"
    with httpx.Client(base_url=address, verify=False, trust_env=False, timeout=60) as client:
        wait_for_page(client)
        yield client


def test_a_restore_brings_back_a_post_and_its_photo_after_the_volumes_are_lost(
    host: DockerHost, client: httpx.Client
) -> None:
    tweet, file = post_with_image(client, "a zebra")
    photo = client.get(file).raise_for_status().content
    host.run_all(read_guide("Back up"))
    host.run("docker compose down --volumes")

    host.run_all(read_guide("Restore"))

    wait_for_page(client)
    assert "a zebra" in client.get(tweet, headers=log_in(client)).text
    assert client.get(file).content == photo


def test_a_trial_leaves_the_site_alone_and_a_restore_replaces_it(
    host: DockerHost, client: httpx.Client
) -> None:
    host.run_all(read_guide("Back up"))
    tweet, _ = post_with_image(client, "an okapi")

    assert "Restored the site" in host.run_all(read_guide("Try a restore"))
    assert client.get(tweet, headers=log_in(client)).status_code == 200

    host.run_all(read_guide("Restore"))
    assert client.get(tweet, headers=log_in(client)).status_code == 404


@pytest.mark.parametrize(
    ("section", "file", "line", "error"),
    [
        ("Change the configuration", "config/.env", "REGISTRATION=opne", "REGISTRATION"),
        ("Change the Caddyfile", "config/caddy/Caddyfile", "oops {", "Caddyfile"),
    ],
    ids=["variables", "Caddyfile"],
)
def test_a_wrong_file_fails_its_check_and_then_the_restart(
    section: str, file: str, line: str, error: str, host: DockerHost, client: httpx.Client
) -> None:
    check, restart, wait = read_guide(section)

    with host.appending(file, line):
        assert error in host.run(check, status=1)
        assert client.get("/login").status_code == 200
        host.run(restart)
        host.run(wait, status=1)

    host.run_all([check, restart, wait])
    wait_for_page(client)


def query(host: DockerHost, role: str, statement: str, *, status: int = 0) -> str:
    """Runs the statement from the site's container."""
    psql = f'psql -U {role} -d microblog -Atc "{statement}"'
    return host.run(f"docker compose exec site {psql}", status=status)


def assert_role_is_ordinary(host: DockerHost) -> None:
    rights = "SELECT rolsuper, rolcreaterole, rolcreatedb FROM pg_roles WHERE rolname = user"
    assert query(host, "microblog", rights).startswith("f|f|f")
    assert "permission denied" in query(host, "microblog", "SET ROLE postgres", status=1)
    assert "Peer authentication failed" in query(host, "postgres", "SELECT 1", status=2)
    assert "superuser" not in host.run(DOCTOR)


def test_the_site_cannot_become_the_superuser_but_its_operator_can(host: DockerHost) -> None:
    psql = "docker compose exec -u postgres postgres psql -Atc 'SHOW is_superuser'"

    assert_role_is_ordinary(host)
    assert host.run(psql).startswith("on")


def test_an_older_site_keeps_working_and_follows_doctors_steps(
    host: DockerHost, client: httpx.Client
) -> None:
    """Version 0.6.0 has created its database without the script."""
    tweet, _ = post_with_image(client, "a giraffe")
    host.run_all([*read_guide("Back up"), "docker compose down --volumes"])
    (host.folder / "older.yaml").write_text("services: { postgres: { configs: !reset [] } }")
    files = f"-f compose.yaml -f compose.override.yaml -f {host.folder}/older.yaml"
    host.run(f"docker compose {files} up --wait postgres")
    host.run_all(read_guide("Restore"))
    [steps] = re.findall(r"(?m)^warning .* is a superuser.* run: (.+)", host.run(DOCTOR))

    host.run_all(steps.split(" && "))

    assert_role_is_ordinary(host)
    wait_for_page(client)
    assert "a giraffe" in client.get(tweet, headers=log_in(client)).text
    host.run_all(read_guide("Restore"))  # only the owner can drop the tables and functions
